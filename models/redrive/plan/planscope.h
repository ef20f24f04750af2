// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plan/changescope.h"
#include "redrive/plan/planchoices.h"
#include "redrive/plantotals.h"

namespace dlo {

//! Which of the selected messages a plan is about, and what they are as a whole.
struct PlanScope
{
    PlannedLetters letters = {};
    PlanTotals totals = {};
    std::optional<DecoderUse> decoders = std::nullopt; //!< only for a new change

    // With PlanChoices::onlyRepaired. These messages neither count towards the error rate nor stop a partition.
    Change fix = {};
    qsizetype ofCause = 0; //!< selected messages with the fix's failure cause
    std::vector<quint32> leftOut = {}; //!< their rows, where the fix does not repair them
    std::vector<quint32> stillInvalid = {}; //!< those of them that it changes, but not enough
    qsizetype spared = 0; //!< those of them that look valid
    qsizetype unchanged = 0; //!< among \c letters: they look valid, and share the cause of a repaired message

    //! May decode, so it belongs on a worker unless there is no fix and the messages are few and in memory.
    [[nodiscard]] static PlanScope of(const SavedPlan &selected, const PlanChoices &choices, const Capabilities &can,
                                      const RepublishRules &rules, const std::stop_token &stop);
    [[nodiscard]] bool holdsFor(const PlanChoices &choices) const;
};

} // namespace dlo
