// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "journal/journalfile.h"
#include <QPointer>

//! Which sent messages are watched, and which failed again. See the functions of Journal.
namespace dlo::repeatfailures {

[[nodiscard]] Result<bool> note(JournalFile &file, qint64 id, const LetterKey &letter, EpochMs failedAt, MatchedBy by);
[[nodiscard]] Result<std::optional<JournalEntry>> cameOf(JournalFile &file, const QString &broker,
                                                         const LetterKey &letter);
[[nodiscard]] Result<QHash<LetterKey, LetterKey>> ofRun(JournalFile &file, qint64 run);
//! By the transaction ID of a copy: its latest recorded failure, by the broker's clock.
[[nodiscard]] Result<QHash<QString, EpochMs>> latestByTransactionId(JournalFile &file, const QString &broker);

//! A copy of a run that has failed again.
struct Returned
{
    qint64 entry = 0;
    LetterKey sent = {}; //!< the dead letter of that entry
    LetterKey planned = {}; //!< the same, unless the run had sent its message before
    LetterKey failure = {};
};
//! From entry \a first on, in the order of sending.
[[nodiscard]] Result<std::vector<Returned>> returnedOf(JournalFile &file, qint64 run, qint64 first = 0);
//! Those that are back in the DLQ they came from, and that nobody has sent again or deleted.
//! With \a keepsOrder, without those that a later message has overtaken.
[[nodiscard]] Result<std::vector<Returned>> toResend(JournalFile &file, qint64 run, bool keepsOrder);

struct Found
{
    qint64 entry = 0;
    LetterKey letter = {};
    MatchedBy by = MatchedBy::TransactionId;
};

//! Journal::noteDiedAgain() for a command or canary, which raises no alert. A window gets these from takeUnannounced().
QCoro::Task<Result<void>> noteUnannounced(Journal *journal, std::vector<Found> failures);
//! Gives each entry to one caller only.
QCoro::Task<Result<std::vector<JournalEntry>>> takeUnannounced(QPointer<Journal> journal, QString broker);
//! After how many redrives in a row each dead letter is back, by addressOf() or else by key.
QCoro::Task<Result<QHash<LetterKey, int>>> redriveCounts(Journal *journal, const QString &broker);
//! A copy may fail unseen, so no check can find that the redrive has held. \a entry counts only outside a run.
[[nodiscard]] Result<void> noteDoubt(JournalFile &file, qint64 run, qint64 entry);

} // namespace dlo::repeatfailures
