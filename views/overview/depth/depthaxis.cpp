// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/depth/depthaxis.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>

namespace dlo {

namespace {

constexpr qint64 tooMany = std::numeric_limits<qint64>::max() / 100;

//! The least of 1, 2, 5, 10, 20, 50… that is not below \a value.
qint64 roundUp(qint64 value)
{
    for (qint64 power = 1; power < tooMany; power *= 10) {
        for (const qint64 factor : {1, 2, 5}) {
            if (factor * power >= value)
                return factor * power;
        }
    }
    return value;
}

DepthAxis linear(qint64 largestDepth, int mostTicks)
{
    const qint64 steps = std::clamp(mostTicks - 1, 1, 8);
    const qint64 top = std::max<qint64>(largestDepth + 1, 4); // the peak stays below the frame
    const qint64 step = roundUp((top + steps - 1) / steps);
    DepthAxis axis{.ticks = {0}};
    while (axis.ticks.last() < top)
        axis.ticks.append(axis.ticks.last() + step);
    axis.largest = axis.ticks.last();
    return axis;
}

QList<qint64> logarithmicTicks(qint64 largest, const std::array<qint64, 3> &factors, qint64 pace)
{
    QList<qint64> ticks{0};
    for (qint64 power = 1; power < tooMany && power <= largest; power *= pace) {
        for (const qint64 factor : factors) {
            if (factor > 0 && factor * power <= largest)
                ticks.append(factor * power);
        }
    }
    if (ticks.last() != largest)
        ticks.append(largest);
    return ticks;
}

} // namespace

DepthAxis DepthAxis::of(qint64 largestDepth, bool logarithmic, int mostTicks)
{
    largestDepth = std::clamp<qint64>(largestDepth, 0, tooMany);
    if (!logarithmic)
        return linear(largestDepth, mostTicks);
    DepthAxis axis;
    axis.logarithmic = true;
    axis.largest = roundUp(std::max<qint64>(largestDepth, 10));
    axis.ticks = logarithmicTicks(axis.largest, {1, 2, 5}, 10);
    for (qint64 pace = 10; axis.ticks.size() > std::max(mostTicks, 2) && pace < tooMany / 10; pace *= 10) {
        // Only whole powers of ten, and of those as many as fit: the top is one of them then.
        while (axis.largest % 10 == 0
               && std::floor(std::log10(double(axis.largest))) != std::log10(double(axis.largest)))
            axis.largest = roundUp(axis.largest + 1);
        axis.ticks = logarithmicTicks(axis.largest, {1, 0, 0}, pace);
    }
    if (axis.ticks.size() > std::max(mostTicks, 2))
        axis.ticks = {0, axis.largest};
    return axis;
}

double DepthAxis::position(double depth) const
{
    const double top = double(largest);
    return logarithmic ? std::log1p(std::max(depth, 0.0)) / std::log1p(top) : depth / top;
}

} // namespace dlo
