// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/stackedcurve.h"
#include "monitoring/depth/depthsums.h"

namespace dlo {

//! The data of the chart, prepared on a worker thread.
struct DepthDrawing : StackedCurve
{
    QList<DepthKey> keys = {}; //!< that add up to the total
    DepthSpan span = {}; //!< that was visible; the data covers as much again on each side
    CauseStack stack = {};
    std::vector<DepthStretch> stretches = {};
    std::vector<DepthBar> bars = {};

    [[nodiscard]] bool isEmpty() const { return total.runs.empty(); }
    [[nodiscard]] DepthSpan covered() const { return {span.from - span.length(), span.to + span.length()}; }
};

} // namespace dlo
