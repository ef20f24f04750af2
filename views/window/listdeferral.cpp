// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/listdeferral.h"

#include "session/session.h"
#include "session/workspace.h"
#include "views/window/windowlayout.h"

namespace dlo {

ListDeferral::ListDeferral(Workspace &workspace, WindowLayout &layout)
    : QObject(&layout)
    , m_workspace(workspace)
    , m_layout(layout)
{
    workspace.forEachSession(this, &ListDeferral::follow);
    connect(&workspace, &Workspace::sessionClosing, this,
            [this](const Session *session) { m_deferred.remove(session); });
    // Queued, because the same click usually goes on to select one queue.
    connect(&workspace, &Workspace::currentChanged, this, &ListDeferral::loadIfShown, Qt::QueuedConnection);
    connect(&layout, &WindowLayout::changed, this, &ListDeferral::loadIfShown, Qt::QueuedConnection);
}

void ListDeferral::follow(Session *session)
{
    connect(&session->loader(), &LetterLoader::changed, this, [this, session] {
        LetterLoader &loader = session->loader();
        if (loader.state() != LetterLoader::State::Loading)
            return;
        if (loader.query().queue || session->letters().total() > 0 || isShown(session)) {
            m_deferred.remove(session);
        } else {
            m_deferred.insert(session);
            loader.stop();
        }
    });
}

bool ListDeferral::isShown(const Session *session) const
{
    return session == m_workspace.current() && m_layout.page() == Page::Queue;
}

void ListDeferral::loadIfShown()
{
    if (Session *session = m_workspace.current(); isShown(session) && m_deferred.remove(session))
        session->loader().refresh();
}

} // namespace dlo
