// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/sessioncontroller.h"

#include "triage/workspace/workspace.h"

namespace dlo {

void SessionController::setSession(Session *session)
{
    if (session && m_session == session)
        return updateUi();
    if (m_session)
        m_session->disconnectFrom(this);
    m_session = session;
    if (session) {
        for (const auto changed : {&Session::stateChanged, &Session::permissionsChanged, &Session::dataChanged})
            connect(session, changed, this, &SessionController::updateUi);
        connect(&session->loader(), &LetterLoader::changed, this, &SessionController::updateUi);
    }
    sessionChanged();
    updateUi();
}

void SessionController::follow(Workspace &workspace)
{
    connect(&workspace, &Workspace::currentChanged, this, &SessionController::setSession);
    setSession(workspace.current());
}

QString SessionController::queue() const
{
    return m_session ? m_session->loader().query().queue.value_or(QString()) : QString();
}

} // namespace dlo
