// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerclock.h"
#include "brokers/values.h"
#include "journal/journalfile.h"
#include "redrive/plan/savedfix.h"

//! What the journal knows about earlier repairs on a broker (JournalEntry::broker). For the journal's worker.
namespace dlo::repairhistory {

//! Those whose latest verified redrive has held, oldest first.
[[nodiscard]] Result<std::vector<SavedFix>> heldFixes(JournalFile &file, const QString &broker);
//! Recent dead letters whose redrive has held, with the payload that was sent.
struct HeldCopies
{
    std::vector<DeadLetter> repaired = {};
    std::vector<DeadLetter> unchanged = {};
};
[[nodiscard]] Result<HeldCopies> heldCopies(JournalFile &file, const QString &broker, const QString &queue);
//! A number that changes when another redrive has held.
[[nodiscard]] Result<qint64> holdRevision(JournalFile &file);

//! \a messages of \a queue, without those that were, or may have been, dead letters once.
[[nodiscard]] Result<std::vector<DeadLetter>> withoutRemoved(JournalFile &file, const QString &broker,
                                                             const QString &queue,
                                                             const std::vector<DeadLetter> &messages,
                                                             const BrokerClock &clock);

} // namespace dlo::repairhistory
