// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "tour/driver.h"

#include "views/common/plainlabel.h"
#include "views/review/send/confirmationdialog.h"
#include "views/review/send/readingtime.h"

#include <QCoroTimer>

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QApplication>
#include <QDeadlineTimer>
#include <QPainter>
#include <QPointer>
#include <QScrollArea>
#include <QStyle>
#include <QTabBar>
#include <QTabWidget>
#include <QTest>
#include <QThreadPool>

#include <coroutine>
#include <cstdio>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo::tour {

namespace {

constexpr auto longestWait = 240s; // ends a tour that hangs, but not one on a busy machine
constexpr auto pollInterval = 10ms;

QString wholeText(const QWidget *widget)
{
    if (const auto *label = qobject_cast<const PlainLabel *>(widget))
        return label->fullText();
    return widget ? widget->property("text").toString() : QString();
}

void scrollIntoView(QWidget &widget)
{
    for (QWidget *inner = &widget; !inner->isWindow(); inner = inner->parentWidget()) {
        if (auto *area = qobject_cast<QScrollArea *>(inner->parentWidget()))
            area->ensureWidgetVisible(&widget);
    }
}

//! Without a window manager there are no frames, and positions are arbitrary.
void paintAbove(QPixmap &picture, const QWidget &below, QWidget &above)
{
    const QRect area = above.windowType() == Qt::Popup
        ? QRect(below.mapFromGlobal(above.pos()), above.size())
        : QStyle::alignedRect(Qt::LeftToRight, Qt::AlignCenter, above.size(), below.rect());
    QPainter painter(&picture);
    painter.fillRect(below.rect(), QColor(0, 0, 0, 50));
    painter.fillRect(area.adjusted(-1, -1, 1, 1), Qt::darkGray);
    painter.drawPixmap(area.topLeft(), above.grab());
}

} // namespace

Driver::Driver(QWidget &window, const QString &folder)
    : m_window(window)
    , m_folder(folder)
{
    m_folder.mkpath(u"."_s);
}

QString Driver::text(const char *name) const
{
    return wholeText(shown(name));
}

QString Driver::textOnAnyTab(const char *name) const
{
    return wholeText(m_window.findChild<QWidget *>(QLatin1StringView(name)));
}

QModelIndex Driver::rowWith(const QAbstractItemView *view, const QString &words, const QModelIndex &parent)
{
    for (int row = 0; view && row < view->model()->rowCount(parent); ++row) {
        if (const QModelIndex index = view->model()->index(row, 0, parent); index.data().toString().contains(words))
            return index;
    }
    return {};
}

QCoro::Task<> Driver::clickButton(const char *name)
{
    const auto isReady = [this, name] {
        const auto *button = shown<QAbstractButton>(name);
        return button && button->isEnabled();
    };
    if (!co_await waitFor(isReady))
        co_await require(false, u"the button %1 is available"_s.arg(QLatin1StringView(name)));
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    auto *button = shown<QAbstractButton>(name);
    scrollIntoView(*button);
    // Near the leading edge: a check box may be much wider than the part that reacts.
    click(*button, {std::min(button->width(), button->height()) / 2, button->height() / 2});
}

QCoro::Task<> Driver::confirm(const char *name)
{
    const auto isReady = [this, name] {
        const QWidget *button = shown(name);
        auto *dialog = button ? qobject_cast<ConfirmationDialog *>(button->window()) : nullptr;
        return dialog && button->isEnabled() && dialog->readingTime()->isOver();
    };
    co_await until(isReady, u"the dialog can be confirmed"_s);
    co_await clickButton(name);
}

void Driver::click(QWidget &widget, QPoint position)
{
    QTest::mouseClick(widget.window()->windowHandle(), Qt::LeftButton, {}, widget.mapTo(widget.window(), position));
}

void Driver::click(QAbstractItemView &view, const QModelIndex &index)
{
    click(*view.viewport(), view.visualRect(index).center());
}

void Driver::clickTab(const char *tabWidget, int index) const
{
    QTabBar *tabs = shown<QTabWidget>(tabWidget)->tabBar();
    click(*tabs, tabs->tabRect(index).center());
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
}

void Driver::press(QKeyCombination keys)
{
    QTest::keyClick(QGuiApplication::focusWindow(), keys.key(), keys.keyboardModifiers());
}

void Driver::type(QLatin1StringView text)
{
    for (const char character : text)
        QTest::keyClick(QGuiApplication::focusWindow(), character);
}

QCoro::Task<> Driver::activate(QWidget *window)
{
    const auto hasKeyboard = [window = QPointer(window)] {
        if (!window)
            return false;
        if (QGuiApplication::focusWindow() == window->windowHandle())
            return true;
        window->activateWindow();
        return false;
    };
    if (!co_await waitFor(hasKeyboard))
        co_await require(false, u"the window has the keyboard focus"_s);
}

QCoro::Task<> Driver::shortcut(QKeyCombination keys)
{
    co_await activate(&m_window);
    press(keys);
}

QCoro::Task<bool> Driver::waitFor(std::function<bool()> condition)
{
    const QDeadlineTimer deadline(longestWait);
    while (!condition()) {
        if (deadline.hasExpired())
            co_return false;
        co_await QCoro::sleepFor(pollInterval);
    }
    co_return true;
}

QCoro::Task<> Driver::until(std::function<bool()> condition, QString what, const char *quoted)
{
    const bool holds = co_await waitFor(std::move(condition));
    if (!check(holds, what) && quoted)
        say(u"  It says: "_s + text(quoted));
    co_await endUnless(holds);
}

QCoro::Task<> Driver::endUnless(bool passed)
{
    if (passed)
        co_return;
    co_await screenshot(u"failed"_s);
    finish();
    co_await std::suspend_always();
}

bool Driver::check(bool condition, const QString &what)
{
    say((condition ? u"  ok: "_s : u"  FAILED: "_s) + what);
    m_hasFailed = m_hasFailed || !condition;
    return condition;
}

void Driver::say(const QString &line)
{
    std::fputs(qUtf8Printable(line + u'\n'), stdout);
    std::fflush(stdout);
}

void Driver::finish()
{
    say(m_hasFailed ? u"Tour failed"_s : u"Tour passed: %1 pictures in %2"_s.arg(m_pictures).arg(m_folder.path()));
    QCoreApplication::exit(m_hasFailed ? 1 : 0);
}

QCoro::Task<void> Driver::settle()
{
    constexpr int turns = 4; // a result, the layout that it asks for, and the parent's layout each take one
    int idle = 0;
    co_await waitFor([&idle] {
        idle = QThreadPool::globalInstance()->activeThreadCount() == 0 ? idle + 1 : 0;
        return idle > turns;
    });
}

QCoro::Task<void> Driver::screenshot(QString name)
{
    co_await settle();
    QPixmap picture = m_window.grab();
    for (QWidget *above : QApplication::topLevelWidgets()) {
        if (above != &m_window && above->isVisible() && above->windowType() != Qt::ToolTip)
            paintAbove(picture, m_window, *above);
    }
    save(picture, name);
}

void Driver::save(const QPixmap &picture, const QString &name)
{
    const QString file = m_folder.filePath(u"%1-%2.png"_s.arg(++m_pictures, 2, 10, QChar(u'0')).arg(name));
    if (!picture.save(file))
        check(false, u"%1 is saved"_s.arg(file));
}

} // namespace dlo::tour
