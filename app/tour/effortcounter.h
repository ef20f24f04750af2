// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>

namespace dlo::tour {

/*! Counts what a task costs the user, throughout the application, for as long as it exists.

    A click is a mouse press, a shortcut, or a key pressed outside a text field. A dialog is any top-level window that
    is shown, menus and popups included, except a tooltip. */
class EffortCounter final : public QObject
{
public:
    EffortCounter();

    [[nodiscard]] int clicks() const { return m_clicks; }
    [[nodiscard]] int dialogs() const { return m_dialogs; }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    int m_clicks = 0;
    int m_dialogs = 0;
};

} // namespace dlo::tour
