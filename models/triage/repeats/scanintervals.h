// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/verification/verification.h"

#include <chrono>

namespace dlo {

//! Tests use shorter ones.
struct ScanIntervals
{
    std::chrono::milliseconds followFor = trackingPeriod; //!< how long a sent message is tracked
    std::chrono::milliseconds betweenScans = std::chrono::seconds(30); //!< while a DLQ grows
    std::chrono::milliseconds settling = std::chrono::seconds(15); //!< from a send to its scan
    std::chrono::milliseconds reading = std::chrono::seconds(1); //!< between journal reads during a run
    std::chrono::milliseconds tick = std::chrono::minutes(1); //!< between reads of other processes' entries
    std::chrono::milliseconds trouble = std::chrono::minutes(5); //!< after an error, and the longest interval
};

} // namespace dlo
