// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/causestack.h"

namespace dlo {

//! The depth of some DLQs over time, with the share of each cause. A value; any thread.
struct StackedCurve
{
    struct Timing
    {
        EpochMs step = 1; //!< events that are closer to each other need no points of their own
        EpochMs lag = 0; //!< a count may be this much older than its sample
        EpochMs now = 0;
        EpochMs validFor = 0; //!< how long the latest count holds
    };

    DepthCurve total = {};
    std::vector<std::vector<CauseStack::Depths>> depths = {}; //!< for each point of each run of the total

    /*! The history of the causes says when messages came and left, between samples too. The broker's \a counts say how
        many others there were, and when those of CauseHistory::doubtfulAt() left. */
    [[nodiscard]] static StackedCurve of(const CauseStack &stack, const DepthCurve &counts, const Timing &timing);
    [[nodiscard]] const CauseStack::Depths &depthsOf(const DepthPoint &point) const; //!< which belongs to \c total
};

} // namespace dlo
