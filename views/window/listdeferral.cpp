// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/listdeferral.h"

#include "session/fileconnection.h"
#include "session/session.h"
#include "triage/workspace/workspace.h"
#include "views/window/windowlayout.h"

namespace dlo {

ListDeferral::ListDeferral(Workspace &workspace, WindowLayout &layout)
    : QObject(&layout)
    , m_workspace(workspace)
    , m_layout(layout)
{
    workspace.forEachSession(this, &ListDeferral::follow);
    // Queued, because the same click usually goes on to select one queue.
    connect(&workspace, &Workspace::currentChanged, this, &ListDeferral::loadIfShown, Qt::QueuedConnection);
    connect(&layout, &WindowLayout::changed, this, &ListDeferral::loadIfShown, Qt::QueuedConnection);
}

void ListDeferral::follow(Session *session)
{
    session->loader().setDeferral([self = QPointer(this), session](const LetterQuery &query) {
        return self && !query.queue && !self->isShown(session);
    });
}

bool ListDeferral::isShown(const Session *session) const
{
    const bool isLocal = isFileConnection(session->profile()) || !session->profile().instance.isEmpty();
    return session == m_workspace.current() && m_layout.page() == Page::Queue
        && (isLocal || m_layout.isShown(Pane::Messages));
}

void ListDeferral::loadIfShown()
{
    Session *session = m_workspace.current();
    if (session && session->loader().isDeferred() && isShown(session))
        session->loader().readAllTheSame();
}

} // namespace dlo
