// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/summaryupdater.h"

#include "monitoring/dlq/dlqindex.h"
#include "session/session.h"
#include "triage/workspace/workspace.h"
#include "views/window/windowlayout.h"

#include <QApplication>

namespace dlo {

SummaryUpdater::SummaryUpdater(Workspace &workspace, WindowLayout &layout)
    : QObject(&layout)
    , m_workspace(workspace)
    , m_layout(layout)
{
    workspace.forEachSession(this, &SummaryUpdater::follow);
    connect(&workspace, &Workspace::currentChanged, this, &SummaryUpdater::update, Qt::QueuedConnection);
    connect(&layout, &WindowLayout::changed, this, &SummaryUpdater::update, Qt::QueuedConnection);
}

void SummaryUpdater::follow(Session *session)
{
    connect(&session->index(), &DlqIndex::changed, this, &SummaryUpdater::update, Qt::QueuedConnection);
}

void SummaryUpdater::update()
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
