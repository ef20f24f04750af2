// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/keptpoint.h"

//! Rolling points up, for the file and for a chart alike. Pure; all points in order of time.
namespace dlo::depthmerge {

/*! A gap is kept when it is at least an eighth of what is rolled up into one point: a shorter one is less than anybody
   sees there, and a connection that fails every other time must not make as many points of a day as there are samples.
   With \a step 0 every gap is kept. */
[[nodiscard]] constexpr bool isGap(EpochMs gap, EpochMs step)
{
    return gap > 0 && gap >= step / 8;
}

//! One point more: into the last one when both lie in one stretch of \a step and no gap is between them.
void append(KeptPoints &points, const KeptPoint &next, EpochMs step);
[[nodiscard]] KeptPoints merged(const KeptPoints &points, EpochMs step);
//! The two together, in order of time.
[[nodiscard]] KeptPoints joined(KeptPoints points, const KeptPoints &more);
//! In place of all that begin in [begin, end).
void replace(KeptPoints &points, EpochMs begin, EpochMs end, const KeptPoints &by);
//! Those that begin in [begin, end).
[[nodiscard]] KeptPoints slice(const KeptPoints &points, EpochMs begin, EpochMs end);

/*! What is to be drawn of [from, to], with one point before and one after where the line goes on there. When more than
   \a mostPoints lie between, neighbours are merged to stretches of time that are the same wherever the range begins, so
   that a chart that is moved does not flicker. */
[[nodiscard]] std::vector<std::vector<DepthPoint>> runs(const KeptPoints &points, EpochMs from, EpochMs to,
                                                        int mostPoints);
//! Of what is merged into one point when [from, to] is to be drawn with \a mostPoints.
[[nodiscard]] EpochMs widthOf(EpochMs from, EpochMs to, int mostPoints);

} // namespace dlo::depthmerge
