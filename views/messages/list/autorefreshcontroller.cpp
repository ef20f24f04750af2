// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/autorefreshcontroller.h"

#include "triage/workspace/workspace.h"
#include "views/common/windowactions.h"

#include <QAction>

namespace dlo {

AutoRefreshController::AutoRefreshController(QAction *action, Workspace &workspace, QObject *parent)
    : SessionController(parent)
    , m_action(action)
{
    action->setCheckable(true);
    action->setIconVisibleInMenu(false); // it would stand in the place of the tick
    connect(action, &QAction::triggered, this, [this](bool on) {
        if (m_session)
            m_session->autoRefresh().setOn(on);
    });
    follow(workspace);
}

void AutoRefreshController::updateUi()
{
    QString whyNot;
    if (!m_session)
        whyNot = tr("No connection is open.");
    else if (!m_session->autoRefresh().isPossible())
        whyNot = tr("On this broker, each refresh counts as a delivery of every message.");
    WindowActions::permit(m_action, whyNot);
    m_action->setChecked(whyNot.isEmpty() && m_session->autoRefresh().isOn());
}

} // namespace dlo
