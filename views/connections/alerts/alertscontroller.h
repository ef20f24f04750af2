// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>
#include <QPointer>
#include <QString>

class QMainWindow;

namespace dlo {

class AlertRulesDialog;
class AlertsPane;
class AlertWatch;
class ConnectionTreePane;
class WindowActions;

/*! The ways between alerts and the rest of the window: the dialog of rules, "New alert for this queue…", and from an
   alert to its letters, opening the connection first when it is closed. GUI thread. */
class AlertsController final : public QObject
{
    Q_OBJECT
public:
    AlertsController(AlertWatch &watch, WindowActions &actions, ConnectionTreePane &tree, QMainWindow *window);

    void setPane(AlertsPane &pane);
    AlertRulesDialog *openRules();
    void openRuleForSelection();
    //! The queue, or one group of it, is selected, and its letters listed.
    void showLetters(const QString &connection, const QString &queue, const QString &group);

Q_SIGNALS:
    //! Of alerts that have neither recovered nor been acknowledged. Also sent soon after construction, unless it is 0.
    void firingCountChanged(int count);
    void connectRequested(const QString &connection);
    void messagesRequested(); //!< of what is selected now
    void groupsRequested(); //!< instead of the messages, for a group that is blocked
    void chartRequested(); //!< of what is selected now

private:
    void reflect();
    void reflectFiring();

    AlertWatch &m_watch;
    WindowActions &m_actions;
    ConnectionTreePane &m_tree;
    QMainWindow *m_window;
    QPointer<AlertRulesDialog> m_dialog;
    int m_firing = 0;
};

} // namespace dlo
