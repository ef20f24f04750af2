// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QCoroTask>
#include <QDir>
#include <QWidget>

#include <functional>

class QAbstractItemView;
class QModelIndex;

namespace dlo::tour {

/*! Operates the window, waits for it, prints checks and saves screenshots.

    Input enters where the window system delivers it. A click therefore hits whatever is at its position, a key goes to
    the shortcut or the focused widget, and a modal dialog blocks both.

    A coroutine whose step or check fails ends the tour, and does not return. */
class Driver
{
public:
    Driver(QWidget &window, const QString &folder);

    [[nodiscard]] QWidget &window() const { return m_window; }
    //! The visible widget with this object name, or null.
    template <typename T = QWidget>
    [[nodiscard]] T *shown(const char *name) const
    {
        for (T *widget : m_window.findChildren<T *>(QLatin1StringView(name))) {
            if (widget->isVisible())
                return widget;
        }
        return nullptr;
    }
    //! The whole text of a visible label or button; empty if there is none.
    [[nodiscard]] QString text(const char *name) const;
    //! The same for a label that may be on another tab.
    [[nodiscard]] QString textOnAnyTab(const char *name) const;
    //! The first row below \a parent whose first column contains \a words.
    [[nodiscard]] static QModelIndex rowWith(const QAbstractItemView *view, const QString &words,
                                             const QModelIndex &parent);

    //! Waits until the button is visible and enabled, and clicks it.
    QCoro::Task<> clickButton(const char *name);
    //! Likewise for the confirm button of a ConfirmationDialog, which ignores clicks that come too early.
    QCoro::Task<> confirm(const char *name);
    static void click(QWidget &widget, QPoint position);
    static void click(QAbstractItemView &view, const QModelIndex &index);
    void clickTab(const char *tabWidget, int index) const;
    //! To the window that has the focus.
    static void press(QKeyCombination keys);
    static void type(QLatin1StringView text);
    //! Gives \a window the keyboard, in case there is no window manager to do it.
    QCoro::Task<> activate(QWidget *window);
    //! Presses \a keys in the main window.
    QCoro::Task<> shortcut(QKeyCombination keys);

    //! Waits for \a condition, and prints the check. It fails after four minutes, and then prints the text of the
    //! label \a quoted, if there is one.
    QCoro::Task<> until(std::function<bool()> condition, QString what, const char *quoted = nullptr);
    QCoro::Task<> require(bool condition, const QString &what) { return endUnless(check(condition, what)); }
    bool check(bool condition, const QString &what); //!< the tour goes on either way
    QCoro::Task<> endUnless(bool passed); //!< with a screenshot
    static void say(const QString &line);
    //! Prints the last line and leaves the event loop, with 1 if a check has failed.
    void finish();

    //! Waits until the workers are idle and their results are laid out.
    QCoro::Task<void> settle();
    //! Saves the main window with every window that is open above it.
    QCoro::Task<void> screenshot(QString name);
    void save(const QPixmap &picture, const QString &name);

private:
    static QCoro::Task<bool> waitFor(std::function<bool()> condition);

    QWidget &m_window;
    QDir m_folder;
    int m_pictures = 0;
    bool m_hasFailed = false;
};

} // namespace dlo::tour
