// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// The wall view of the tour: that it shows what the broker has, and its pictures.

#include "tour/tour.h"

#include "application.h"
#include "practice/practicebroker.h"
#include "session/queuetreemodel.h"
#include "session/workspace.h"
#include "tour/hand.h"
#include "views/common/theme.h"
#include "views/depth/overviewcell.h"
#include "views/depth/overviewtile.h"
#include "views/depth/overviewwindow.h"
#include "views/window/mainwindow.h"
#include "views/window/overviewflow.h"

#include <QPixmap>
#include <QTreeView>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

QCoro::Task<bool> Tour::overview()
{
    say(u"Watch: all connections on a second screen"_s);
    m_office.window().activateWindow(); // where no window manager does it when a dialog has closed
    if (!co_await until([this] { return m_office.window().isActiveWindow(); }, u"the window is the active one"_s))
        co_return false;
    hand::press(m_office.window(), Qt::Key_W, Qt::ControlModifier | Qt::ShiftModifier);
    const auto *wall = m_office.window().overview();
    const auto entries = [this, wall] {
        const auto *connection = wall->window()->model().find(session()->profile().id);
        return connection != nullptr ? connection->entries : std::vector<OverviewEntry>();
    };
    if (!co_await until([wall] { return wall->window() != nullptr && wall->window()->isVisible(); },
                        u"the overview is shown"_s)
        || !co_await until([entries] { return entries().size() >= 3; }, u"it has the queues with dead letters"_s))
        co_return false;
    const auto shown = entries();
    const auto *broker = m_office.practiceBroker();
    const bool isTrue = std::ranges::all_of(shown, [broker](const OverviewEntry &entry) {
        return entry.depth && *entry.depth > 0 && *entry.depth == broker->deadLetters(entry.key.first);
    });
    const bool hasSeeded = std::ranges::all_of(QStringList{u"orders"_s, u"payments"_s}, [&shown](const QString &name) {
        return std::ranges::any_of(shown, [&name](const OverviewEntry &entry) { return entry.key.first == name; });
    });
    if (!check(isTrue, u"its figures are those of the broker"_s)
        || !check(hasSeeded && std::ranges::is_sorted(shown, OverviewModel::isMoreUrgent),
                  u"the most urgent queue stands first"_s))
        co_return false;
    co_await overviewPictures();
    hand::press(*wall->window(), Qt::Key_Down); // the connection
    hand::press(*wall->window()->focusWidget(), Qt::Key_Down); // its first queue
    const auto *cell = qobject_cast<OverviewCell *>(wall->window()->focusWidget());
    if (!check(cell != nullptr, u"arrow keys lead to its queues"_s))
        co_return false;
    const QString chosen = cell->entry().key.first;
    hand::press(*wall->window()->focusWidget(), Qt::Key_Return);
    const auto *tree = m_office.window().findChild<QTreeView *>(u"connectionTree"_s);
    co_return co_await until(
        [tree, chosen] { // which window is in front is a window manager's business, and there may be none
            return tree->currentIndex().data(QueueTreeModel::QueueRole).toString() == chosen;
        },
        u"Enter shows the queue %1 in the main window"_s.arg(chosen));
}

//! A virtual screen has one theme and one scale, so both are made here.
QCoro::Task<void> Tour::overviewPictures()
{
    OverviewWindow &window = *m_office.window().overview()->window();
    const QPalette own = window.palette();
    for (const bool dark : {false, true}) {
        window.setPalette(dark ? theme::darkPalette() : theme::lightPalette());
        co_await settle();
        for (const int scale : {1, 2}) {
            QPixmap picture(window.size() * scale);
            picture.setDevicePixelRatio(scale);
            window.render(&picture);
            save(picture, u"overview-%1-%2"_s.arg(dark ? u"dark"_s : u"light"_s).arg(100 * scale));
        }
    }
    window.setPalette(own);
}

} // namespace dlo
