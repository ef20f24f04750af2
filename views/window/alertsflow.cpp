// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/alertsflow.h"

#include "masking/displaymask.h"
#include "session/workspace.h"
#include "views/alerts/alertrulesdialog.h"
#include "views/alerts/alertspane.h"
#include "views/alerts/alerttexts.h"
#include "views/connections/connectiontreepane.h"
#include "views/window/windowactions.h"
#include "watch/alertwatch.h"

#include <QMainWindow>

#include <utility>

namespace dlo {

AlertsFlow::AlertsFlow(AlertWatch &watch, WindowActions &actions, ConnectionTreePane &tree, AlertsPane &pane,
                       QMainWindow *window)
    : QObject(window)
    , m_watch(watch)
    , m_actions(actions)
    , m_tree(tree)
    , m_window(window)
{
    connect(actions.alertRules, &QAction::triggered, this, &AlertsFlow::openRules);
    connect(actions.alertForQueue, &QAction::triggered, this, &AlertsFlow::openRuleForSelection);
    connect(&tree, &ConnectionTreePane::currentProfileChanged, this, &AlertsFlow::reflect);
    connect(&pane, &AlertsPane::rulesRequested, this, &AlertsFlow::openRules);
    connect(&pane, &AlertsPane::lettersRequested, this, &AlertsFlow::showLetters);
    connect(&pane, &AlertsPane::chartRequested, this,
            [this](const QString &connection, const QString &queue, const QString &group) {
                showLetters(connection, queue, group);
                Q_EMIT chartRequested();
            });
    connect(&watch.workspace(), &Workspace::sessionOpened, this, &AlertsFlow::follow);
    connect(&watch, &AlertWatch::changed, this, &AlertsFlow::reflectFiring);
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, &AlertsFlow::reflectFiring);
    QMetaObject::invokeMethod(this, &AlertsFlow::reflectFiring, Qt::QueuedConnection);
    reflect();
}

void AlertsFlow::reflectFiring()
{
    QList<TreeAlert> firing;
    for (const AlertRecord &alert : m_watch.alerts()) {
        if (!alert.endedAt && !alert.acknowledgedAt)
            firing.append({alert.connection, alert.queue, alert.group, alerttexts::what(alert)});
    }
    m_tree.setFiringAlerts(firing);
    const int count = int(firing.size());
    if (std::exchange(m_firing, count) != count)
        Q_EMIT firingCountChanged(count);
}

void AlertsFlow::reflect()
{
    WindowActions::permit(m_actions.alertForQueue,
                          m_tree.currentQueue().isEmpty() ? tr("Select a queue or consumer group first.") : QString());
}

AlertRulesDialog *AlertsFlow::dialog()
{
    if (!m_dialog) {
        m_dialog = new AlertRulesDialog(m_watch, m_window); // deletes itself
        m_dialog->open();
    }
    m_dialog->raise();
    m_dialog->activateWindow();
    return m_dialog;
}

void AlertsFlow::openRules()
{
    dialog();
}

void AlertsFlow::openRuleForSelection()
{
    if (!m_tree.currentQueue().isEmpty())
        dialog()->addRuleFor(m_tree.currentProfileId(), m_tree.currentQueue(), m_tree.currentGroup());
}

void AlertsFlow::showLetters(const QString &connection, const QString &queue, const QString &group)
{
    m_pending = {connection, queue, group};
    if (!m_watch.workspace().session(connection))
        Q_EMIT connectRequested(connection);
    selectPending();
}

void AlertsFlow::follow(Session *session)
{
    connect(session, &Session::dataChanged, this, &AlertsFlow::selectPending);
}

void AlertsFlow::selectPending()
{
    if (!m_pending.connection.isEmpty() && m_tree.selectPlace(m_pending.connection, m_pending.queue, m_pending.group))
        m_pending = {};
}

} // namespace dlo
