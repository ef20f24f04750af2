// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/verdict.h"

#include <QCoroTask>
#include <QObject>
#include <QPointer>

class QSettings;
class QWidget;

namespace dlo {

class BulkRedriveController;
class HistoryPage;
class JournalArchive;
class KeyRing;
class RunsController;
class TrashKeeper;
class Workspace;

//! Builds the History page on first use and leads to its parts. Also applies the trash's retention. GUI thread.
class HistoryController final : public QObject
{
    Q_OBJECT
public:
    HistoryController(Workspace &workspace, QSettings &settings, BulkRedriveController &redrives, RunsController &runs,
                      QWidget *window);

    void setKeyRing(std::shared_ptr<KeyRing> keys); //!< for the messages of closed connections
    [[nodiscard]] JournalArchive &archive() { return *m_archive; }
    [[nodiscard]] TrashKeeper &keeper() { return *m_keeper; }
    [[nodiscard]] HistoryPage &page();

    void show(); //!< all actions, with the newest selected
    void showTrash();
    void showUnfinished();
    QCoro::Task<> showEntry(qint64 entry); //!< with its action

Q_SIGNALS:
    void pageRequested();
    void retentionRequested();
    void connectRequested(const QString &profileId);
    void restoreRequested(const std::vector<qint64> &entries);
    void redriveRequested(const std::vector<qint64> &entries);
    void resolved(const dlo::Verdict &verdict, const QString &connection);

private:
    [[nodiscard]] HistoryPage &shownPage();

    Workspace &m_workspace;
    BulkRedriveController &m_redrives;
    RunsController &m_runs;
    QWidget *m_window;
    JournalArchive *m_archive;
    TrashKeeper *m_keeper;
    QPointer<HistoryPage> m_page;
};

} // namespace dlo
