// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"

#include <algorithm>

namespace dlo {

//! One outcome as a verdict, a journal entry and a run's row state it.
struct OutcomeStates
{
    Outcome outcome;
    Step step;
    RowState row;
};

inline constexpr auto outcomeTable = std::to_array<OutcomeStates>({
    {Outcome::Done, Step::Done, RowState::Done},
    {Outcome::Refused, Step::Refused, RowState::Refused},
    {Outcome::Failed, Step::Failed, RowState::Failed},
    {Outcome::Gone, Step::Gone, RowState::Gone},
    {Outcome::Duplicate, Step::Duplicate, RowState::Duplicate},
    {Outcome::SentNotRemoved, Step::Sent, RowState::SentNotRemoved},
    {Outcome::SentNotRemoved, Step::Removing, RowState::SentNotRemoved},
    {Outcome::Unknown, Step::Unknown, RowState::Unknown}, // also the default
});

[[nodiscard]] constexpr OutcomeStates statesOf(Outcome outcome)
{
    return *std::ranges::find(outcomeTable.begin(), outcomeTable.end() - 1, outcome, &OutcomeStates::outcome);
}

[[nodiscard]] constexpr OutcomeStates statesOf(Step step)
{
    return *std::ranges::find(outcomeTable.begin(), outcomeTable.end() - 1, step, &OutcomeStates::step);
}

[[nodiscard]] inline Verdict verdictAbout(const JournalEntry &entry)
{
    return {.action = entry.action, .letter = entry.letter, .to = entry.to, .newTransactionId = entry.newTransactionId};
}

} // namespace dlo
