// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "journal/journalfile.h"

//! Reads the entries whose copies were sent and have not failed again, through indexes only.
namespace dlo::followedentries {

//! What one run, or all single actions, sent from one DLQ to one destination in one day.
struct Segment
{
    QString key = {}; //!< in the index
    qint64 run = 0;
    QString origin = {};
    QString destination = {};
    EpochMs changedAt = 0; //!< of its last entry
};

//! What a repeat failure can have in common with its copy.
struct Clues
{
    QSet<QString> transactionIds = {};
    QSet<QString> messageIds = {};
    QSet<QByteArray> contentHashes = {};
};

//! The value of Segment::key, as SQL. It is the expression of an index, so it must not change.
[[nodiscard]] QString segmentKey();

//! See Journal::followed().
[[nodiscard]] Result<std::vector<JournalEntry>> after(JournalFile &file, const QString &broker, EpochMs since,
                                                      FollowedPlace place);
//! The oldest day first. It costs one lookup for each, however many entries they have.
[[nodiscard]] Result<std::vector<Segment>> segments(JournalFile &file, const QString &broker, EpochMs since);
//! As after(), but only those of the segment with \a key.
[[nodiscard]] Result<std::vector<JournalEntry>> ofSegment(JournalFile &file, const QString &broker, EpochMs since,
                                                          const QString &key, FollowedPlace place);
//! Of many entries that match the same clue, only the newest \a mostPerClue. Creates the browsing indexes.
[[nodiscard]] Result<std::vector<JournalEntry>> matching(JournalFile &file, const QString &broker, EpochMs since,
                                                         const Clues &clues, qsizetype mostPerClue);

} // namespace dlo::followedentries
