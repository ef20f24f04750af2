// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/progressreader.h"
#include "journal/journal.h"
#include "journal/journalfile.h"

#include <variant>

//! The consumers' counters from before a redrive, in the journal's table "progress_baselines".
namespace dlo::progressbaselines {

//! The rest of a run whose canary has held. read() adds this baseline to the run's own, as "afterCanary".
struct AfterCanary
{
    qint64 run = 0;
};
//! A run's ID, or the dead letter of a single redrive, which has no entry yet.
using Owner = std::variant<qint64, LetterKey, AfterCanary>;

[[nodiscard]] bool areNeeded(Broker &broker);
//! Before the first copy is sent. A failure only weakens the evidence, so it does not stop the redrive. GUI thread.
QCoro::Task<> record(QPointer<Broker> broker, QPointer<Journal> journal, Owner owner,
                     std::vector<DestinationCopies> planned);
//! After copies were sent, the first of them at \a since or later. The write is queued before this returns. GUI thread.
QCoro::Task<> recordReceipts(QPointer<Broker> broker, QPointer<Journal> journal, Owner owner, EpochMs since);
//! The last one from before \a copies were sent. Empty if there is none. For the journal's worker.
[[nodiscard]] Result<QJsonObject> read(JournalFile &file, const Owner &owner, const DestinationCopies &copies);

} // namespace dlo::progressbaselines
