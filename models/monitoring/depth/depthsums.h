// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthpoint.h"
#include "monitoring/depth/depthspan.h"

#include <QList>

namespace dlo {

//! The messages that arrived and that were redriven in a period.
struct DepthBar
{
    EpochMs from = 0;
    EpochMs to = 0;
    qint64 arrived = 0;
    qint64 redriven = 0;

    bool operator==(const DepthBar &) const = default;
};

//! A period without samples of this program.
struct DepthStretch
{
    DepthSpan span = {};
    std::optional<DepthOrigin> origin = std::nullopt; //!< empty: a gap

    bool operator==(const DepthStretch &) const = default;
};

//! Arithmetic on depth curves. Any thread.
namespace depthsums {

//! The keys of \a known (sorted) that add up to \a selected; without a selection, all queues. A consumer group that has
//! no curve is replaced by its queue, and no message is counted twice.
[[nodiscard]] QList<DepthKey> countedKeys(const std::vector<DepthKey> &known, const QList<DepthKey> &selected);

/*! The total, with at most one point for each \a bucket ms. A gap in one curve is a gap in the total, unless the total
    is only a lower bound there anyway, or that queue was empty at both ends. Before its first point and after its last,
   a curve adds nothing, but a stalled one keeps its last depth. */
[[nodiscard]] DepthCurve sum(const std::vector<DepthCurve> &curves, EpochMs bucket);
//! Keeps those \a curves of one broker that reach its latest sample in a sum, for \a validFor. With 0, the broker is
//! not being read: they stay to the end, as DepthOrigin::Stale.
void holdLatest(std::vector<DepthCurve> &curves, EpochMs validFor);

//! In order of time. The parts of \a span before and after the curve are gaps.
[[nodiscard]] std::vector<DepthStretch> stretches(const DepthCurve &curve, const DepthSpan &span);

//! Bars begin at multiples of \a step in a zone that is \a offset ms ahead of UTC. Empty ones are left out.
[[nodiscard]] std::vector<DepthBar> bars(const DepthCurve &curve, EpochMs step, EpochMs offset);
//! A round step that gives at most \a maxBars in \a span, and is no shorter than any point.
[[nodiscard]] EpochMs barStep(const DepthCurve &curve, const DepthSpan &span, int maxBars);

[[nodiscard]] const DepthPoint *pointAt(const DepthCurve &curve, EpochMs at); //!< null in a gap
[[nodiscard]] qint64 largest(const DepthCurve &curve, const DepthSpan &span);
[[nodiscard]] qint64 arrivals(const DepthCurve &curve, const DepthSpan &span);
//! The time since the depth was a tenth of its latest value. If it never was, the age of the curve, up to six days.
[[nodiscard]] EpochMs riseAge(const DepthCurve &curve, EpochMs now);

} // namespace depthsums

} // namespace dlo
