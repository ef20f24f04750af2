// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/trash/trashquery.h"
#include "triage/history/redrivesummary.h"
#include "journal/entries/entryfate.h"

#include <stop_token>

/*! The journal as one list of actions: runs, and single actions outside any run. The cost of a call depends on what it
    returns, not on the size of the journal. Errors are those of Journal. GUI thread. */
namespace dlo::actionhistory {

//! Up to \a limit actions, newest first. It ignores TrashQuery::words, and needs a scope other than Trash.
//! With \a onlyRun, it lists no other action.
QCoro::Task<Result<std::vector<RedriveId>>> newest(Journal *journal, const TrashQuery &query, qsizetype limit,
                                                   std::optional<qint64> onlyRun = std::nullopt);

struct Action
{
    RedriveSummary summary = {};
    std::vector<qint64> samples = {}; //!< the entries of its first, middle and last message, without repeats
    bool changesPayloads = false;
};
QCoro::Task<Result<std::vector<Action>>> read(Journal *journal, const std::vector<RedriveId> &actions);

enum class Outcomes : std::uint8_t
{
    All,
    Problems, //!< not done, failed again, or possibly sent twice
    FailedAgain,
    Unfinished
};
//! The latest entry of each message of \a actions, side effects included. A run's are in the order of sending.
QCoro::Task<Result<QList<qint64>>> entries(Journal *journal, const std::vector<RedriveId> &actions, Outcomes which);
//! The same for all actions that newest() lists, newest first. It reads the whole journal, in short pieces.
QCoro::Task<Result<QList<qint64>>> allEntries(QPointer<Journal> journal, TrashQuery query, Outcomes which,
                                              std::stop_token stop);
//! The latest entry of \a run for each of \a letters, or 0.
QCoro::Task<Result<QList<qint64>>> entriesOf(Journal *journal, qint64 run, const std::vector<LetterKey> &letters);

struct Message
{
    TrashedLetter stored = {};
    bool isRecovered = false; //!< it was deleted, and has since been restored, reopened or redriven from the trash
    EntryFate since = {}; //!< of a deleted one
    bool hasReturned = false; //!< its original came back after it was deleted
};
//! With the payloads of up to \a largestPayload bytes. The ID 0 gives an empty message.
QCoro::Task<Result<std::vector<Message>>> messages(Journal *journal, const QList<qint64> &entries,
                                                   qint64 largestPayload);
//! Whether that holds for all that \a action has deleted. False if it cannot be read.
QCoro::Task<bool> areAllRecovered(QPointer<Journal> journal, RedriveId action);

} // namespace dlo::actionhistory
