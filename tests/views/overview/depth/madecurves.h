// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthpoint.h"

namespace dlo::test {

inline DepthPoint depthPoint(EpochMs at, qint64 depth)
{
    return {.at = at, .until = at, .least = depth, .most = depth, .last = depth};
}

//! Samples every \a step ms: \a depth(i).
template <typename Depth>
DepthCurve madeCurve(const QString &queue, EpochMs from, EpochMs step, int count, Depth depth)
{
    DepthCurve curve{.key = {queue, QString()}, .runs = {{}}};
    for (int i = 0; i < count; ++i)
        curve.runs.back().push_back(depthPoint(from + i * step, depth(i)));
    return curve;
}

} // namespace dlo::test
