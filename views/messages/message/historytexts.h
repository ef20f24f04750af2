// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/entries/letterhistory.h"
#include "messages/list/statedredrive.h"
#include "triage/history/redrivesummary.h"

#include <QString>

/*! The history of a letter in sentences. Plain text, translated; GUI thread. */
namespace dlo::historytexts {

//! "15 Nov 2026, 09:41:07 · anna".
[[nodiscard]] QString when(EpochMs at, const QString &who = {});
//! What an action did: "The dead letter was replayed to orders." With its reason and what was noted.
[[nodiscard]] QString action(const JournalEntry &entry);
//! The same as a part of a letter's history: which other letter, and what it has to do with this one.
[[nodiscard]] QString sentence(const HistoryEntry &entry);
//! "Run 3: Held (observed)." Empty if the entry has sent nothing.
[[nodiscard]] QString verdict(const JournalEntry &entry, const redrivesummary::Verdicts &verdicts);

//! "What was sent died again: order 17 of orders", of an entry of which that is known.
[[nodiscard]] QString diedAgain(const JournalEntry &entry);
//! "Redriven from orders.dlq@0:17, according to the message. That was redrive number 2."
[[nodiscard]] QString statedRedrive(const StatedRedrive &redrive);

} // namespace dlo::historytexts
