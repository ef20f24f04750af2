// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/diagnosis.h"
#include "triage/repair/evidence.h"
#include "triage/repair/readings.h"

namespace dlo {

//! A fix that follows from evidence. It never guesses money, a time zone, day and month, or lost text.
struct Suggestion
{
    Readings readings = {}; //!< several if day and month could be swapped, or for a choice of zones
    Evidence evidence = {};
    bool needsAnswer = false; //!< even to a single reading
    bool isInsideQuotes = false; //!< the steps apply to the JSON that the payload, a string, contains
};

//! \a similar: the decoded payloads of other messages with the same cause. Pure; for a worker.
[[nodiscard]] std::optional<Suggestion> suggestFix(const QByteArray &text, const Diagnosis &diagnosis,
                                                   const QByteArrayList &similar, const Expectations &expected);

} // namespace dlo
