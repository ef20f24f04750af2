// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/capabilities.h"
#include "redrive/plannedletters.h"

namespace dlo {

//! The messages of a plan that is made from search results.
struct FoundPlan
{
    PlannedLetters letters = {};
    qsizetype impliedSources = 0; //!< messages that were given the source of their DLQ
};

/*! Arranges \a found by DLQ, each in the broker's order and without repeats. A plan can name only one destination, so
    with several DLQs a message without a source gets the impliedDestination() of its own DLQ. \a whole:
   PlannedLetters::foundIn(). For a worker. */
[[nodiscard]] FoundPlan planFound(const LetterList &found, EpochMs readAt, const Capabilities &can,
                                  const std::vector<Queue> &queues, std::shared_ptr<const EntryList> whole = nullptr);

} // namespace dlo
