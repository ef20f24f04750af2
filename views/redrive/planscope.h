// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "change/change.h"
#include "redrive/plantotals.h"
#include "redrive/redriveplan.h"
#include "plan/changescope.h"

#include <optional>
#include <vector>

namespace dlo {

//! The messages that a review is about, and what the review says of them as a whole.
struct PlanScope
{
    PlannedLetters letters = {};
    PlannedLetters leftAlone = {}; //!< the fix does not repair these, so they are not part of the plan
    std::vector<quint32> leftAloneRows = {}; //!< their positions among the candidates
    PlanTotals totals = {};
    std::vector<DeadLetter> unlike = {}; //!< unlikeInFidelity()
    RunOptions pace = {}; //!< defaultPace() of all candidates
    DecoderUse decoders = {};
};

/*! With a \a fix, leaves out the \a candidates that it does not repair, so that they neither count towards the error
   rate nor stop a partition. For a worker, unless there is no fix and the candidates are few and in memory. */
[[nodiscard]] PlanScope scopeOf(const PlannedLetters &candidates, const std::optional<Change> &fix,
                                RedriveAction action, const Capabilities &can, const RepublishRules &rules,
                                const std::vector<Queue> &queues, const std::optional<Destination> &to,
                                const RedrivePlan::LetterFor &whole);

} // namespace dlo
