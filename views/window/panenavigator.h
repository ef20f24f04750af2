// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/window/windowlayout.h"

class QMainWindow;

namespace dlo {

//! Moves the keyboard focus between the panes: to a given one, or to the next that is shown.
class PaneNavigator final : public QObject
{
    Q_OBJECT
public:
    PaneNavigator(WindowLayout &layout, QMainWindow &window);

    //! Next pane, previous pane, then one for each pane.
    [[nodiscard]] QList<QAction *> actions() const { return m_actions; }
    //! Shows \a pane and focuses its table, tree or editor.
    void goTo(Pane pane);
    void focusPage(); //!< the table of the page or tab that is shown

private:
    QAction *add(const QString &name, const QIcon &icon, const QString &text, const QString &keys, const QString &tip);
    void step(int direction);
    bool focus(Pane pane);

    WindowLayout &m_layout;
    QList<QAction *> m_actions;
};

} // namespace dlo
