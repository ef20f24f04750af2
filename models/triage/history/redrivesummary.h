// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"
#include "journal/runrecord.h"
#include "triage/history/runnote.h"
#include "redrive/verification/verification.h"

#include <QCoroTask>
#include <QPointer>

#include <map>
#include <optional>
#include <vector>

namespace dlo {

class Journal;
class JournalFile;
struct CauseActions;
struct JournalEntry;

//! What the journal knows about a run, or about a single redrive presented as a run of one message with the id 0.
struct RedriveSummary
{
    RunRecord run = {};
    qint64 entry = 0; //!< of a single redrive
    RunNote note = {};
    qsizetype unresolved = 0; //!< entries that are still open
    qsizetype returned = 0; //!< entries whose originals came back after their deletes, see ReturnedOriginals
    QList<qint64> possibleDuplicates = {}; //!< the entries for which mayHaveArrivedTwice()
    //! When the last completed check for repeat failures began, if that was after the last message was sent.
    std::optional<EpochMs> checkedAt = std::nullopt;
    Verification verification = {}; //!< only if sentCount() > 0

    [[nodiscard]] RedriveId id() const { return {run.id, entry}; }
    [[nodiscard]] qsizetype sentCount() const; //!< messages that consumers may have received
    //! What every view and command reports. Nothing if no message was sent, or if it is still sending and none has
    //! failed.
    [[nodiscard]] std::optional<Verification> verdict() const;
};

//! Reads and writes summaries. Errors are those of Journal. GUI thread.
namespace redrivesummary {

enum class ServerSide : std::uint8_t
{
    Excluded,
    Included
};

//! The most recent run or single redrive on \a broker. \a known saves counting a large run again.
//! With a \a queue: the most recent one from or to it, among the last 50 runs and 1,000 single redrives, and only its
//! messages.
QCoro::Task<Result<std::optional<RedriveSummary>>> latest(QPointer<Journal> journal, QString broker,
                                                          std::optional<RunRecord> known = std::nullopt,
                                                          QString queue = {},
                                                          ServerSide serverSide = ServerSide::Excluded);
//! The most recent single redrive of \a letter.
QCoro::Task<Result<std::optional<RedriveSummary>>> latestOfLetter(QPointer<Journal> journal, QString broker,
                                                                  LetterKey letter);
/*! The redrives on \a broker that still need attention, the worst first: those that are Waiting, and for a day those
    that are Cannot tell or whose repeat failures nobody has redriven or deleted. */
QCoro::Task<Result<std::vector<RedriveSummary>>> unsettled(QPointer<Journal> journal, QString broker, RedriveId except);
using Verdicts = std::map<RedriveId, Verification>;
//! RedriveSummary::verdict() of those \a redrives that have one and can be read.
QCoro::Task<Verdicts> verdicts(QPointer<Journal> journal, std::vector<RedriveId> redrives);
//! Sets CauseAction::verdict. That of a run is about all its messages, whatever their causes.
QCoro::Task<CauseActions> withVerdicts(QPointer<Journal> journal, CauseActions found);
//! Nothing if the journal lacks \a id. For the journal's worker.
[[nodiscard]] Result<std::optional<RedriveSummary>> read(JournalFile &file, RedriveId id);
//! Journal::runs(), summarised.
QCoro::Task<Result<std::vector<RedriveSummary>>> runs(QPointer<Journal> journal);
//! Stores RunNote::of(\a plan), which it works out on a worker.
QCoro::Task<Result<void>> storeNote(QPointer<Journal> journal, qint64 run, SavedPlan plan);

} // namespace redrivesummary

} // namespace dlo
