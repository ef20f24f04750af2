// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "practice/letterkinds.h"

#include <array>

/*! The failures that recur every night: timeouts, health checks, and currencies in lower case. Each has a partition of
    its own in a queue that one group reads, so clearing it overtakes nothing and affects no other group. */
namespace dlo::practice::routine {

inline constexpr std::array timeoutQueues{"emails", "payments", "shipments"};
inline constexpr char pingQueue[] = "shipments";
inline constexpr char currencyQueue[] = "payments";

inline constexpr int timeoutsPerQueue = 20;
inline constexpr int pings = 36;
inline constexpr int currencies = 6;
inline constexpr int redriven = int(timeoutQueues.size()) * timeoutsPerQueue + currencies;
inline constexpr int total = redriven + pings;

struct Letter
{
    LetterDraft draft = {};
    int secondsAgo = 0; //!< when it failed
};

[[nodiscard]] std::vector<Letter> letters(QRandomGenerator &random);

} // namespace dlo::practice::routine
