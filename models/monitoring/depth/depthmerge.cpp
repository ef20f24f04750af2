// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthmerge.h"

#include <algorithm>

namespace dlo::depthmerge {

namespace {

bool isBefore(const KeptPoint &point, EpochMs at)
{
    return point.point.at < at;
}

void mergeInto(KeptPoint &into, const KeptPoint &next)
{
    DepthPoint &point = into.point;
    point.least = std::min(point.least, next.point.least);
    point.most = std::max(point.most, next.point.most);
    point.origin = std::min(point.origin, next.point.origin);
    point.arrived += next.point.arrived;
    point.departed += next.point.departed;
    point.redriven += next.point.redriven;
    if (next.point.until >= point.until) {
        point.until = next.point.until;
        point.last = next.point.last;
        point.oldest = next.point.oldest;
    }
    into.samples += next.samples;
}

} // namespace

void append(KeptPoints &points, const KeptPoint &next, EpochMs step)
{
    const bool gap = isGap(next.gap, step);
    // Points of different origins stay apart, up to three in a step, so that an unstable connection adds few points.
    const size_t needed = !points.empty() && points.back().point.origin != next.point.origin ? 3 : 1;
    if (step > 0 && !gap && points.size() >= needed
        && stretchOf(points[points.size() - needed].point.at, step) == stretchOf(next.point.at, step)) {
        mergeInto(points.back(), next);
        return;
    }
    points.push_back(next);
    if (!gap)
        points.back().gap = 0;
}

KeptPoints merged(const KeptPoints &points, EpochMs step)
{
    KeptPoints result;
    for (const KeptPoint &point : points)
        append(result, point, step);
    return result;
}

KeptPoints joined(KeptPoints points, const KeptPoints &more)
{
    const auto middle = std::ptrdiff_t(points.size());
    points.insert(points.end(), more.begin(), more.end());
    const auto earlier = [](const KeptPoint &a, const KeptPoint &b) { return a.point.at < b.point.at; };
    if (middle > 0 && !more.empty() && earlier(more.front(), points[size_t(middle) - 1]))
        std::inplace_merge(points.begin(), points.begin() + middle, points.end(), earlier);
    return points;
}

void replace(KeptPoints &points, EpochMs begin, EpochMs end, const KeptPoints &by)
{
    const auto first = std::lower_bound(points.begin(), points.end(), begin, isBefore);
    const auto last = std::lower_bound(first, points.end(), end, isBefore);
    points.insert(points.erase(first, last), by.begin(), by.end());
}

KeptPoints slice(const KeptPoints &points, EpochMs begin, EpochMs end)
{
    const auto first = std::lower_bound(points.begin(), points.end(), begin, isBefore);
    return {first, std::lower_bound(first, points.end(), end, isBefore)};
}

EpochMs widthOf(EpochMs from, EpochMs to, int mostPoints)
{
    return std::max<EpochMs>(1, (to - from) / std::max(mostPoints, 1));
}

std::vector<std::vector<DepthPoint>> runs(const KeptPoints &all, EpochMs from, EpochMs to, int mostPoints)
{
    std::vector<std::vector<DepthPoint>> result;
    if (from > to)
        return result;
    const auto within = std::ranges::count_if(
        all, [&](const KeptPoint &point) { return point.point.until >= from && point.point.at <= to; });
    const KeptPoints points = merged(all, within > mostPoints ? widthOf(from, to, mostPoints) : 0);
    auto first = std::ranges::find_if(points, [&](const KeptPoint &point) { return point.point.until >= from; });
    if (first != points.end() && first != points.begin() && first->gap == 0)
        --first;
    for (auto point = first; point != points.end(); ++point) {
        const bool beyond = point->point.at > to;
        if (beyond && (point->gap > 0 || point == first))
            break;
        if (point == first || point->gap > 0)
            result.emplace_back();
        result.back().push_back(point->point);
        if (beyond)
            break;
    }
    return result;
}

} // namespace dlo::depthmerge
