// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/tabloader.h"

#include "monitoring/dlq/dlqindex.h"
#include "session/fileconnection.h"
#include "session/session.h"
#include "triage/workspace/workspace.h"
#include "views/window/windowlayout.h"

#include <QApplication>
#include <QPointer>

namespace dlo {

TabLoader::TabLoader(Workspace &workspace, WindowLayout &layout)
    : QObject(&layout)
    , m_workspace(workspace)
    , m_layout(layout)
{
    workspace.forEachSession(this, &TabLoader::follow);
    // Queued, because the same click usually goes on to select one queue.
    connect(&workspace, &Workspace::currentChanged, this, &TabLoader::update, Qt::QueuedConnection);
    connect(&layout, &WindowLayout::changed, this, &TabLoader::update, Qt::QueuedConnection);
}

void TabLoader::follow(Session *session)
{
    session->loader().setDeferral([self = QPointer(this), session](const LetterQuery &query) {
        return self && !query.queue && !self->isListShown(session);
    });
    connect(&session->index(), &DlqIndex::changed, this, &TabLoader::catchUp, Qt::QueuedConnection);
}

bool TabLoader::isListShown(const Session *session) const
{
    const bool isLocal = isFileConnection(session->profile()) || !session->profile().instance.isEmpty();
    return session == m_workspace.current() && m_layout.page() == Page::Queue
        && (isLocal || m_layout.isShown(Pane::Messages));
}

void TabLoader::update()
{
    Session *session = m_workspace.current();
    if (session && session->loader().isDeferred() && isListShown(session))
        session->loader().readAllTheSame();
    catchUp();
}

void TabLoader::catchUp()
{
    Session *session = m_workspace.current();
    if (m_isReading || !session || !session->canReadFreely() || !session->info().capabilities.newestFirst
        || session->isBusy() || !m_layout.isShown(Pane::Causes) || QApplication::activeModalWidget())
        return;
    LetterLoader &loader = session->loader();
    const LetterQuery &query = loader.query();
    const auto history = session->index().history({query.queue.value_or(QString()), query.group.value_or(QString())});
    if (!query.queue || !history || !loader.tellsAll() || history->count() <= session->letters().total()
        || history->readAt <= loader.readAt() || history->readAt == m_handledRead)
        return;
    m_handledRead = history->readAt;
    m_isReading = true;
    QCoro::connect(loader.catchUp(history->count() - session->letters().total()), this,
                   [this] { m_isReading = false; });
}

} // namespace dlo
