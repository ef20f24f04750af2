// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/runactions.h"

#include "session/fileconnection.h"
#include "session/session.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/redrive/plancontroller.h"
#include "views/common/windowactions.h"

#include <QWidget>

namespace dlo {

RunActions::RunActions(const WindowActions &actions, BulkRedriveController &flow, QWidget *window)
    : QObject(window)
    , m_actions(actions)
    , m_flow(flow)
    , m_plans(new PlanController(flow, window))
{
    connect(actions.openPlan, &QAction::triggered, m_plans, &PlanController::openPlan);
    connect(actions.importLetters, &QAction::triggered, m_plans, &PlanController::importLetters);
    connect(actions.applyEditedExport, &QAction::triggered, m_plans, &PlanController::applyEditedExport);
    connect(actions.showProgress, &QAction::triggered, &flow, &BulkRedriveController::showProgress);
    connect(&flow, &BulkRedriveController::moveRequested, actions.moveAll, &QAction::trigger);
    connect(&flow, &BulkRedriveController::lineChanged, this, &RunActions::reflect);
    reflect();
}

void RunActions::reflect()
{
    const bool has = !m_flow.line().isEmpty();
    if (has != m_actions.showProgress->isEnabled())
        WindowActions::permit(m_actions.showProgress,
                              has ? QString() : tr("This connection has no run or server-side redrive."));
    m_plans->setSession(m_flow.session());
    for (auto *action : {m_actions.openPlan, m_actions.importLetters, m_actions.applyEditedExport})
        WindowActions::permit(action,
                              m_flow.session() && !isFileConnection(m_flow.session()->profile())
                                  ? QString()
                                  : tr("No connection is open."));
}

} // namespace dlo
