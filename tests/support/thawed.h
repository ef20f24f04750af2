// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plannedletters.h"

namespace dlo::test {

[[nodiscard]] inline std::vector<DeadLetter> thawed(const PlannedLetters &letters)
{
    return {letters.begin(), letters.end()};
}

//! Puts in the place of \a letters what \a change makes of them as a vector.
template <typename Change>
void refreeze(PlannedLetters &letters, Change change)
{
    auto all = thawed(letters);
    change(all);
    letters = std::move(all);
}

} // namespace dlo::test
