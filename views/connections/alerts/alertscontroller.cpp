// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/alerts/alertscontroller.h"

#include "payload/masking/displaymask.h"
#include "triage/workspace/workspace.h"
#include "views/common/dialogparts.h"
#include "views/connections/alerts/alertrulesdialog.h"
#include "views/connections/alerts/alertspane.h"
#include "views/connections/alerts/alerttexts.h"
#include "views/connections/connectiontreepane.h"
#include "views/common/windowactions.h"
#include "triage/watch/alertwatch.h"

#include <QMainWindow>

#include <algorithm>
#include <utility>

namespace dlo {

AlertsController::AlertsController(AlertWatch &watch, WindowActions &actions, ConnectionTreePane &tree,
                                   QMainWindow *window)
    : QObject(window)
    , m_watch(watch)
    , m_actions(actions)
    , m_tree(tree)
    , m_window(window)
{
    connect(actions.alertRules, &QAction::triggered, this, &AlertsController::openRules);
    connect(actions.alertForQueue, &QAction::triggered, this, &AlertsController::openRuleForSelection);
    connect(&tree, &ConnectionTreePane::currentProfileChanged, this, &AlertsController::reflect);
    connect(&watch, &AlertWatch::changed, this, &AlertsController::reflectFiring);
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, &AlertsController::reflectFiring);
    QMetaObject::invokeMethod(this, &AlertsController::reflectFiring, Qt::QueuedConnection);
    reflect();
}

void AlertsController::setPane(AlertsPane &pane)
{
    connect(&pane, &AlertsPane::rulesRequested, this, &AlertsController::openRules);
    connect(&pane, &AlertsPane::lettersRequested, this, &AlertsController::showLetters);
    connect(&pane, &AlertsPane::chartRequested, this,
            [this](const QString &connection, const QString &queue, const QString &group) {
                showLetters(connection, queue, group);
                Q_EMIT chartRequested();
            });
}

void AlertsController::reflectFiring()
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

void AlertsController::reflect()
{
    WindowActions::permit(m_actions.alertForQueue,
                          m_tree.currentQueue().isEmpty() ? tr("Select a queue or consumer group first.") : QString());
}

AlertRulesDialog *AlertsController::openRules()
{
    if (!m_dialog) {
        m_dialog = new AlertRulesDialog(m_watch, m_window); // deletes itself
        m_dialog->open();
    }
    raiseWindow(m_dialog);
    return m_dialog;
}

void AlertsController::openRuleForSelection()
{
    if (!m_tree.currentQueue().isEmpty())
        openRules()->addRuleFor(m_tree.currentProfileId(), m_tree.currentQueue(), m_tree.currentGroup());
}

void AlertsController::showLetters(const QString &connection, const QString &queue, const QString &group)
{
    m_tree.selectWhenListed(connection, queue, group);
    if (!m_watch.workspace().session(connection))
        Q_EMIT connectRequested(connection);
    const auto isBlockage = [&](const AlertRecord &alert) {
        return alert.kind == AlertKind::Blocked && !alert.endedAt && alert.connection == connection
            && alert.queue == queue && alert.group == group;
    };
    if (std::ranges::any_of(m_watch.alerts(), isBlockage))
        Q_EMIT groupsRequested();
    else
        Q_EMIT messagesRequested();
}

} // namespace dlo
