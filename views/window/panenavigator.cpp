// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/panenavigator.h"

#include "views/common/icons.h"
#include "views/common/namedparts.h"
#include "views/common/windowactions.h"

#include <QApplication>
#include <QHeaderView>
#include <QMainWindow>
#include <QScrollArea>

#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! From left to right and from top to bottom.
constexpr std::array paneOrder{Pane::Connections, Pane::Overview, Pane::Results,  Pane::History,
                               Pane::Depth,       Pane::Causes,   Pane::Messages, Pane::ConsumerGroups,
                               Pane::Message,     Pane::Activity, Pane::Alerts};
constexpr int paneCount = int(paneOrder.size());

//! The largest table, tree or editor of \a pane, or else its first control. Null if nothing takes the focus.
QWidget *mainWidgetOf(const QWidget &pane)
{
    QWidget *first = nullptr;
    QWidget *largest = nullptr;
    for (QWidget *child : pane.findChildren<QWidget *>()) {
        if (!child->isVisibleTo(&pane) || !child->isEnabled() || !(child->focusPolicy() & Qt::TabFocus)
            || child->window() != pane.window())
            continue;
        first = first ? first : child;
        const bool isContent = qobject_cast<QAbstractScrollArea *>(child) && !qobject_cast<QScrollArea *>(child)
            && !qobject_cast<QHeaderView *>(child);
        if (isContent && (!largest || child->width() * child->height() > largest->width() * largest->height()))
            largest = child;
    }
    return largest ? largest : first;
}

} // namespace

PaneNavigator::PaneNavigator(WindowLayout &layout, QMainWindow &window)
    : QObject(&window)
    , m_layout(layout)
{
    const QIcon icon = lineIcon(u"layout"_s);
    connect(add(u"actionNextPane"_s, icon, tr("&Next pane"), u"F6"_s, tr("Move the focus to the next pane")),
            &QAction::triggered, this, [this] { step(1); });
    connect(add(u"actionPreviousPane"_s, icon, tr("&Previous pane"), u"Shift+F6"_s,
                tr("Move the focus to the previous pane")),
            &QAction::triggered, this, [this] { step(-1); });
    for (int number = 1; number <= int(Pane::Overview) + 1; ++number) {
        const auto pane = Pane(number - 1);
        const QString title = WindowLayout::title(pane);
        QAction *action = add(u"actionGoToPane%1"_s.arg(number), WindowLayout::icon(pane), title,
                              u"Ctrl+%1"_s.arg(number), tr("Go to the “%1” pane").arg(title));
        connect(action, &QAction::triggered, this, [this, pane] { goTo(pane); });
        const auto offer = [this, action, pane] { action->setVisible(m_layout.has(pane)); };
        connect(&layout, &WindowLayout::changed, this, offer);
        offer();
    }
}

QAction *PaneNavigator::add(const QString &name, const QIcon &icon, const QString &text, const QString &keys,
                            const QString &tip)
{
    QAction *action = iconAction(name, icon, text, QKeySequence(keys, QKeySequence::PortableText), this);
    WindowActions::describe(action, tip);
    m_actions.append(action);
    return action;
}

void PaneNavigator::goTo(Pane pane)
{
    m_layout.show(pane);
    focus(pane);
}

void PaneNavigator::focusPage()
{
    for (const Pane pane : {Pane::Overview, Pane::Causes, Pane::Messages, Pane::ConsumerGroups}) {
        if (m_layout.isShown(pane) && focus(pane))
            return;
    }
}

void PaneNavigator::step(int direction)
{
    int current = direction > 0 ? -1 : paneCount;
    for (int i = 0; i < paneCount; ++i) {
        if (const QWidget *content = m_layout.content(paneOrder.at(size_t(i)));
            content && content->isAncestorOf(QApplication::focusWidget()))
            current = i;
    }
    for (int distance = 1; distance <= paneCount; ++distance) {
        const auto pane = paneOrder.at(size_t((current + direction * distance + paneCount) % paneCount));
        if (m_layout.isShown(pane) && focus(pane))
            return;
    }
}

bool PaneNavigator::focus(Pane pane)
{
    const QWidget *content = m_layout.content(pane);
    QWidget *target = content ? mainWidgetOf(*content) : nullptr;
    if (!target)
        return false;
    target->activateWindow(); // the pane may float
    target->setFocus(Qt::ShortcutFocusReason);
    return true;
}

} // namespace dlo
