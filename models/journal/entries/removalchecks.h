// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"

namespace dlo {

class JournalFile;

//! A reason to think that a broker has forgotten deletes in one DLQ, which has not been searched since.
struct RemovalDoubt
{
    enum class Kind : std::uint8_t
    {
        Restart,
        BrokenRun, //!< the run has open entries, as after a lost connection
        Sighting, //!< the run's verification has seen an original
    };

    Kind kind = Kind::Restart;
    QString queue = {};
    qint64 run = 0; //!< 0 with Restart
    EpochMs since = 0; //!< the deletes that ended in this period are in doubt
    EpochMs until = 0;

    [[nodiscard]] bool covers(const JournalEntry &entry) const
    {
        return (run == 0 || run == entry.run) && entry.changedAt >= since && entry.changedAt <= until;
    }
};

//! An entry for a message with the same content as one that is in the DLQ now.
struct EntryOfListed
{
    qsizetype listed = 0; //!< the index of that content in the request
    JournalEntry entry = {};
    bool isInTrash = false; //!< with its payload
    bool isOwned = false;
};

//! The journal's record of originals that came back after their deletes were done. For the journal's worker.
namespace removalchecks {

//! For so long after a delete, a crash of the broker is a reason to look for its message.
inline constexpr std::chrono::days period{7};

[[nodiscard]] Result<bool> hasRemovals(JournalFile &file, const QString &broker);
//! The latest completed delete of each broker that has one within the period.
[[nodiscard]] Result<std::vector<JournalEntry>> latestRemovals(JournalFile &file);
//! \a startedAt: FailureFinder::startedAt(). A Restart has no queue once no DLQ is left to search.
[[nodiscard]] Result<std::vector<RemovalDoubt>> doubts(JournalFile &file, const QString &broker,
                                                       std::optional<EpochMs> startedAt);
//! Ends \a doubt: its DLQ was searched at \a at.
[[nodiscard]] Result<void> noteSearched(JournalFile &file, const QString &broker, const RemovalDoubt &doubt,
                                        EpochMs at);

//! The row ID of each of \a contents is a Broker::Twins::content. Sorted by content, and then oldest first.
[[nodiscard]] Result<std::vector<EntryOfListed>> entriesOf(JournalFile &file, const QString &broker,
                                                           const QList<LetterKey> &contents);
//! Makes the deletes of \a entries pending again, unless an entry has changed since it was read.
[[nodiscard]] Result<void> reopen(JournalFile &file, const std::vector<JournalEntry> &entries);
//! The reopened entries that are still open, and that nobody works on.
[[nodiscard]] Result<std::vector<JournalEntry>> pending(JournalFile &file, const QString &broker);
//! Those of \a entries that were ever reopened.
[[nodiscard]] Result<QSet<qint64>> returnedAmong(JournalFile &file, const QList<qint64> &entries);

} // namespace removalchecks

} // namespace dlo
