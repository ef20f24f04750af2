// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/exitcode.h"
#include "journal/journal.h"
#include "journal/redriveresult.h"
#include "triage/history/redrivesummary.h"

#include <QByteArray>

namespace dlo {

//! What was done to letters, as JSON objects on one line; the help of the commands lists the members.
namespace redriverecord {

//! "sent-not-removed"
[[nodiscard]] QString nameOf(RowState state);
[[nodiscard]] QString nameOf(Outcome outcome);
//! "running", "interrupted" (letters of it wait, and nobody works on it), "ended", "stopped"
[[nodiscard]] QString nameOf(const RunRecord &run);
[[nodiscard]] QByteArray ofKey(const LetterKey &letter);
[[nodiscard]] QByteArray ofEntry(const JournalEntry &entry, std::optional<bool> hasReturned = std::nullopt);
//! \a entry: its id in the journal.
[[nodiscard]] QByteArray ofVerdict(const Verdict &verdict, qint64 entry,
                                   const std::optional<QString> &loggedId = std::nullopt);

//! A letter of a run, by its place in the plan.
[[nodiscard]] QByteArray ofRow(qsizetype index, const LetterKey &letter, const RedriveRow &row);
//! The row of a message that the harm with \a code keeps out of the run.
[[nodiscard]] QByteArray ofLeftOut(qsizetype index, const LetterKey &letter, const QString &code);
//! \a duplicates: a JSON object for each of RedriveSummary::possibleDuplicates.
[[nodiscard]] QByteArray ofRun(const RunRecord &run, const RedriveSummary &summary, const QByteArrayList &duplicates);
[[nodiscard]] QByteArray ofVerification(const Verification &verification);

//! Of a purge or the start of a server-side redrive.
[[nodiscard]] ExitCode exitCodeOfQueueAction(const Verdict &verdict);

} // namespace redriverecord

} // namespace dlo
