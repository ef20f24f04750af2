// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/verdict.h"

#include <chrono>

// What the actions on a whole queue share: purge and move.
namespace dlo {

//! How far the broker's clock, by which letters fail and moves begin, and ours may be apart.
inline constexpr std::chrono::milliseconds clocksApart = std::chrono::minutes(5);

[[nodiscard]] inline Verdict ended(Verdict verdict, Outcome outcome, VerdictCode code = {},
                                   const std::optional<Error> &error = std::nullopt)
{
    verdict.outcome = outcome;
    verdict.code = code;
    verdict.error = error;
    return verdict;
}

} // namespace dlo
