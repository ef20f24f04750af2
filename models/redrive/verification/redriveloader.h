// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "redrive/verification/dlqsearch.h"
#include "redrive/verification/trackedredrive.h"

namespace dlo {

//! Reads redrives from the journal, and tells a DlqSearch about their copies. GUI thread; keep it alive during a call.
class RedriveLoader
{
public:
    using EntryFilter = std::function<bool(const JournalEntry &)>; //!< called on a worker
    struct Scope
    {
        EpochMs since = 0; //!< copies that were sent earlier are ignored
        EntryFilter includes = {}; //!< empty: all
        QString origin = {}; //!< if set, redrives from other DLQs only have their repeat failures recorded
        bool rechecksHeld = false; //!< also check the redrives that have held
        bool isWhileSending = false; //!< CopyMatcher::Rules::isWhileSending
    };

    RedriveLoader(QPointer<Journal> journal, QString brokerKey, std::shared_ptr<DlqSearch> search);

    //! Copies for which \a isNew is true were sent after the search's baseline.
    QCoro::Task<Result<TrackedRedrives>> load(QPointer<Broker> broker, Scope scope, EntryFilter isNew, EpochMs now);

private:
    void addEntry(const JournalEntry &entry, const CopyIndex::Copy &copy, bool isNew);
    Result<void> readRecords(JournalFile &file, const Scope &scope, EpochMs now);
    QCoro::Task<Result<void>> loadOriginals(const Scope *scope);
    QCoro::Task<Result<void>> loadPages(QList<qint64> entries, bool withPayloads);
    void addOriginal(verificationstore::Original original);

    QPointer<Journal> m_journal;
    QString m_brokerKey;
    std::shared_ptr<DlqSearch> m_search;
    TrackedRedrives m_redrives;
};

} // namespace dlo
