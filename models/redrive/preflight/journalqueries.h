// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "base/core/result.h"
#include "redrive/plannedletters.h"

#include <QCoroTask>
#include <QPointer>
#include <QSet>
#include <QString>

#include <optional>

namespace dlo {

class Journal;

//! What the journal knows beforehand of the letters of a plan, at \a broker (JournalEntry). GUI thread; errors of the
//! journal.
namespace journalqueries {

//! The messages that the journal has entries for, by queue, partition and transaction id. It has nothing to say about
//! a letter of any other message, so it need not be asked. A value; any thread.
struct KnownMessages
{
    std::optional<QSet<size_t>> hashes = std::nullopt; //!< nothing: any message may be known

    [[nodiscard]] bool isEmpty() const { return hashes && hashes->isEmpty(); }
    [[nodiscard]] bool mayContain(const LetterKey &letter) const;
};

//! Reads through the journal, unless that is more work than asking it about so many \a letters.
QCoro::Task<Result<KnownMessages>> knownMessages(QPointer<Journal> journal, QString broker, size_t letters);

//! True while a purge of some of \a letters is under way, here or in another process.
QCoro::Task<Result<bool>> isBeingPurged(QPointer<Journal> journal, QString broker, PlannedLetters letters);

struct RunShare
{
    qint64 messages = 0;
    qint64 failedAgain = 0;
};
using RunShares = QHash<std::pair<QString, QString>, RunShare>; //!< by queue and consumer group

/*! Counts the messages that \a run has worked on so far. Reads the journal in
   short pieces, so that a long run does not hold up writes. Errors: those of the journal; Cancelled. GUI thread. */
QCoro::Task<Result<RunShares>> queuesOfRun(QPointer<Journal> journal, qint64 run);

} // namespace journalqueries

} // namespace dlo
