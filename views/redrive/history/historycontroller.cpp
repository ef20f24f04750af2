// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/history/historycontroller.h"

#include "journal/trash/journalarchive.h"
#include "journal/trash/trashkeeper.h"
#include "triage/history/historydecoder.h"
#include "triage/workspace/workspace.h"
#include "views/redrive/history/actionpane.h"
#include "views/redrive/history/historypage.h"
#include "views/redrive/history/runscontroller.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/common/text/runtexts.h"
#include "views/redrive/runpane.h"
#include "journal/trash/trashencryption.h"
#include "views/redrive/history/maintenancebar.h"

namespace dlo {

HistoryController::HistoryController(Workspace &workspace, QSettings &settings, BulkRedriveController &redrives,
                                     RunsController &runs, QWidget *window)
    : QObject(window)
    , m_workspace(workspace)
    , m_redrives(redrives)
    , m_runs(runs)
    , m_window(window)
    , m_archive(new JournalArchive(workspace.journal(), this))
    , m_keeper(new TrashKeeper(*m_archive, settings, this))
{
    connect(&redrives, &BulkRedriveController::actionRequested, this,
            [this](RedriveId action) { shownPage().showAction(action); });
    connect(&redrives, &BulkRedriveController::progressRequested, this,
            [this](ProgressPane *pane) { shownPage().showProgress(pane); });
    connect(&redrives, &BulkRedriveController::runStarted, this, [this] {
        if (m_page && m_page->isVisible()) // It was started from there.
            m_page->showProgress(m_redrives.current());
    });
    connect(&runs, &RunsController::resumeRequested, &redrives, &BulkRedriveController::resume);
    connect(&runs, &RunsController::failed, this,
            [this](const Error &error) { page().notify(Banner::Kind::Error, runtexts::runError(error)); });
    setKeyRing(nullptr);
    m_keeper->start();
}

void HistoryController::setKeyRing(std::shared_ptr<KeyRing> keys)
{
    m_archive->setDecoders([this, keys = std::move(keys)](const QString &broker, const QString &connection) {
        return historyDecoder(m_workspace, broker, connection, keys);
    });
}

HistoryPage &HistoryController::page()
{
    if (!m_page) {
        m_page = new HistoryPage(m_workspace, *m_archive, *m_keeper, m_redrives, m_window);
        connect(&m_page->maintenanceBar(), &MaintenanceBar::retentionRequested, this,
                &HistoryController::retentionRequested);
        const ActionPane *pane = &m_page->actionPane();
        connect(pane, &ActionPane::resumeRequested, &m_runs, &RunsController::take);
        connect(pane, &ActionPane::abandonRequested, &m_runs, &RunsController::askToGiveUp);
        connect(pane, &ActionPane::entryRequested, this, &HistoryController::showEntry);
        connect(pane, &ActionPane::connectRequested, this, &HistoryController::connectRequested);
        connect(pane, &ActionPane::restoreRequested, this, &HistoryController::restoreRequested);
        connect(pane, &ActionPane::redriveRequested, this, &HistoryController::redriveRequested);
        connect(pane, &ActionPane::resolved, this, &HistoryController::resolved);
    }
    return *m_page;
}

HistoryPage &HistoryController::shownPage()
{
    TrashEncryption::of(m_workspace.journal()).retry();
    Q_EMIT pageRequested();
    return page();
}

void HistoryController::show()
{
    shownPage().showScope(HistoryScope::All);
}

void HistoryController::showTrash()
{
    shownPage().showScope(HistoryScope::Trash);
}

void HistoryController::showUnfinished()
{
    shownPage().showScope(HistoryScope::Unfinished);
}

QCoro::Task<> HistoryController::showEntry(qint64 entry)
{
    const QPointer self(this);
    const auto found = co_await m_archive->entry(entry);
    if (self && found)
        shownPage().showAction(redriveOf(found->entry), entry);
    else if (self)
        shownPage().notify(Banner::Kind::Error, sentences::ofError(found.error()));
}

} // namespace dlo
