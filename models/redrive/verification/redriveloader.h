// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/entries/followedentries.h"
#include "redrive/verification/dlqsearch.h"
#include "redrive/verification/trackedredrive.h"

namespace dlo {

/*! Reads redrives from the journal, and tells a DlqSearch about their copies. Only the redrives that are to be checked
    are read in full. The copies of the others are looked up for the dead letters at hand, so that a week of redrives
    costs a read of a DLQ nothing. GUI thread; keep it alive during a call. */
class RedriveLoader
{
public:
    using EntryFilter = std::function<bool(const JournalEntry &)>; //!< called on a worker
    struct Scope
    {
        EpochMs since = 0; //!< copies that were sent earlier are ignored
        std::set<RedriveId> redrives = {}; //!< all others are ignored; empty: none is
        EntryFilter includes = {}; //!< if set, what it includes is read in full, and the rest is ignored
        QSet<QString> origins = {}; //!< if set, redrives from other DLQs only have their repeat failures recorded
        bool rechecksHeld = false; //!< also check the redrives that have held
        bool isWhileSending = false; //!< CopyMatcher::Rules::isWhileSending
        bool onlySearches = false; //!< there will be no verdict, so a sample of the newest runs is enough
    };

    RedriveLoader(QPointer<Journal> journal, QString brokerKey, std::shared_ptr<DlqSearch> search,
                  TrackedRedrives *redrives);

    //! Call it once. Copies for which \a isNew is true were sent after the search's baseline.
    QCoro::Task<Result<void>> load(QPointer<Broker> broker, Scope scope, EntryFilter isNew, EpochMs now);
    //! Adds the copies that \a letters can be, as far as load() has left them out.
    QCoro::Task<Result<void>> lookUp(std::span<const DeadLetter> letters);

private:
    using Segments = std::vector<followedentries::Segment>;

    Result<std::map<qint64, Segments>> selectRuns(JournalFile &file, EpochMs now);
    QCoro::Task<Result<void>> loadRun(const Segments *segments, qsizetype mostEntries);
    QCoro::Task<> addEntries(std::vector<JournalEntry> entries);
    void addEntry(const JournalEntry &entry, const CopyIndex::Copy &copy);
    void leaveOut(const Segments &segments);
    Result<void> readRecords(JournalFile &file, EpochMs now);
    QCoro::Task<Result<void>> loadOriginals();
    QCoro::Task<Result<void>> loadPages(QList<qint64> entries, bool withPayloads);
    void addOriginal(verificationstore::Original original);
    [[nodiscard]] followedentries::Clues cluesOf(std::span<const DeadLetter> letters) const;

    QPointer<Journal> m_journal;
    QString m_brokerKey;
    std::shared_ptr<DlqSearch> m_search;
    TrackedRedrives &m_redrives;
    Scope m_scope;
    EntryFilter m_isNew;
    CopyMatcher::Rules m_rules;
    BrokerIdentity m_identity;
    BrokerClock m_clock;
    bool m_mayForgetDeletes = false;
    QHash<QString, EpochMs> m_latestFailures; //!< by transaction ID
    QSet<qint64> m_loaded; //!< entries
    QSet<QString> m_leftOutQueues; //!< the origins and destinations of the copies that were left out
};

} // namespace dlo
