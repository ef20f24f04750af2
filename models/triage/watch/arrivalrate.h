// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/arrivalcounter.h"

#include <deque>
#include <optional>

namespace dlo {

//! Arrivals per minute. Those that are confirmed late are spread over the time in which they came. Pure.
class ArrivalRate
{
public:
    //! The figure for the minute (or the one reading, where they are further apart) before \a at. Nothing when it was
    //! not watched that long, after a gap of more than \a gapLimit (ms), and when the clock was set back.
    std::optional<qint64> add(EpochMs at, const ArrivalCounter::Arrivals &arrivals, EpochMs gapLimit);
    void interrupt() { m_samples.clear(); }

private:
    struct Sample
    {
        EpochMs at;
        ArrivalCounter::Arrivals arrivals;
    };
    std::deque<Sample> m_samples;
};

} // namespace dlo
