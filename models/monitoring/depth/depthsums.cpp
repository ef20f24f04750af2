// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthsums.h"

#include <algorithm>
#include <limits>
#include <map>
#include <ranges>

namespace dlo::depthsums {

namespace {

constexpr EpochMs minute = 60'000;
constexpr EpochMs hold = 15'000; //!< of the last sample, because not all queues are sampled at the same moment

struct Bucket
{
    DepthPoint total = {};
    bool isInGap = false; //!< of any curve
    bool lacksCurve = false; //!< in a gap that matters for the total
    bool followsGap = false;
    bool isStale = false;
};
using Buckets = std::map<EpochMs, Bucket>;

void addCurve(Buckets &buckets, const DepthCurve &curve, EpochMs width)
{
    auto bucket = buckets.begin();
    for (const auto &run : curve.runs) {
        const bool followsGap = &run != &curve.runs.front();
        // Some brokers keep no history of an idle, empty queue. That must not hide the history of the others.
        const bool matters = followsGap && (run.front().least > 0 || std::prev(&run)->back().last > 0);
        for (; bucket != buckets.end() && bucket->first < run.front().at / width; ++bucket) {
            bucket->second.isInGap |= followsGap;
            bucket->second.lacksCurve |= matters;
        }
        if (bucket != buckets.end() && bucket->first == run.front().at / width)
            bucket->second.followsGap |= followsGap;
        const bool isLast = &run == &curve.runs.back();
        const EpochMs validUntil = run.back().until + (isLast ? std::max(hold, curve.validFor) : 0);
        const EpochMs end = isLast && curve.isStalled ? std::numeric_limits<EpochMs>::max() : validUntil;
        for (auto next = run.begin(); bucket != buckets.end() && bucket->first <= end / width; ++bucket) {
            DepthPoint &total = bucket->second.total;
            const auto first = next;
            for (; next != run.end() && next->at / width <= bucket->first; ++next) {
                total.arrived += next->arrived;
                total.departed += next->departed;
                total.redriven += next->redriven;
            }
            const DepthPoint &latest = *std::prev(next);
            total.least
                += first == next ? latest.last : std::ranges::min_element(first, next, {}, &DepthPoint::least)->least;
            total.most
                += first == next ? latest.last : std::ranges::max_element(first, next, {}, &DepthPoint::most)->most;
            total.last += latest.last;
            total.origin = std::max(total.origin, latest.origin);
            bucket->second.isStale |= bucket->first > validUntil / width;
        }
    }
}

} // namespace

QList<DepthKey> countedKeys(const std::vector<DepthKey> &known, const QList<DepthKey> &selected)
{
    const auto countsQueue = [&](const QString &queue) {
        return selected.isEmpty() || std::ranges::any_of(selected, [&](const DepthKey &key) {
                   return key.first == queue && (key.second.isEmpty() || !std::ranges::binary_search(known, key));
               });
    };
    QList<DepthKey> result;
    for (const DepthKey &key : known) {
        if (countsQueue(key.first) ? key.second.isEmpty() : selected.contains(key))
            result.append(key);
    }
    return result;
}

DepthCurve sum(const std::vector<DepthCurve> &curves, EpochMs bucket)
{
    bucket = std::max<EpochMs>(bucket, 1);
    Buckets buckets;
    for (const DepthCurve &curve : curves) {
        for (const DepthPoint &point : curve.runs | std::views::join) {
            auto &total = buckets.try_emplace(point.at / bucket, Bucket{.total = {.at = point.at}}).first->second.total;
            total.at = std::min(total.at, point.at);
            total.until = std::max(total.until, point.until);
        }
    }
    for (const DepthCurve &curve : curves)
        addCurve(buckets, curve, bucket);
    DepthCurve result;
    const Bucket *previous = nullptr;
    for (const Bucket &each : buckets | std::views::values) {
        if (each.lacksCurve && each.total.origin != DepthOrigin::Rebuilt) {
            previous = nullptr;
            continue;
        }
        if (!previous || (each.followsGap && !previous->isInGap))
            result.runs.emplace_back();
        else
            result.runs.back().back().until = std::min(previous->total.until, each.total.at);
        result.runs.back().push_back(each.total);
        if (each.isStale)
            result.runs.back().back().origin = DepthOrigin::Stale;
        previous = &each;
    }
    return result;
}

void holdLatest(std::vector<DepthCurve> &curves, EpochMs validFor)
{
    const auto endOf = [](const DepthCurve &curve) { return curve.runs.empty() ? 0 : curve.runs.back().back().until; };
    EpochMs latest = 0;
    for (const DepthCurve &curve : curves)
        latest = std::max(latest, endOf(curve));
    for (DepthCurve &curve : curves) {
        if (endOf(curve) + hold < latest)
            continue; // its queue has gone
        curve.validFor = validFor;
        curve.isStalled = validFor == 0;
    }
}

std::vector<DepthStretch> stretches(const DepthCurve &curve, const DepthSpan &span)
{
    std::vector<DepthStretch> result;
    EpochMs end = span.from;
    const auto extend = [&](EpochMs to, std::optional<DepthOrigin> origin) {
        if (to <= end)
            return;
        if (!result.empty() && result.back().origin == origin && result.back().span.to == end)
            result.back().span.to = to;
        else if (origin != DepthOrigin::Observed)
            result.push_back({{end, to}, origin});
        end = to;
    };
    for (const auto &run : curve.runs) {
        std::optional<DepthOrigin> previous;
        for (const DepthPoint &point : run) {
            extend(point.at, previous == DepthOrigin::Observed ? point.origin : previous);
            extend(point.until, point.origin);
            previous = point.origin;
        }
    }
    extend(span.to, std::nullopt);
    return result;
}

std::vector<DepthBar> bars(const DepthCurve &curve, EpochMs step, EpochMs offset)
{
    std::vector<DepthBar> result;
    for (const DepthPoint &point : curve.runs | std::views::join) {
        if (point.arrived == 0 && point.redriven == 0)
            continue;
        const EpochMs from = (point.at + offset) / step * step - offset;
        if (result.empty() || result.back().from != from)
            result.push_back({.from = from, .to = from + step});
        result.back().arrived += point.arrived;
        result.back().redriven += point.redriven;
    }
    return result;
}

EpochMs barStep(const DepthCurve &curve, const DepthSpan &span, int maxBars)
{
    EpochMs shortest = span.length() / std::max(maxBars, 1);
    for (const DepthPoint &point : curve.runs | std::views::join)
        shortest = std::max(shortest, point.arrived + point.redriven > 0 ? point.until - point.at : 0);
    for (const EpochMs seconds :
         {10, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10'800, 21'600, 43'200, 86'400, 172'800}) {
        if (seconds * 1000 >= shortest)
            return seconds * 1000;
    }
    return minute * 60 * 24 * 7;
}

const DepthPoint *pointAt(const DepthCurve &curve, EpochMs at)
{
    const auto run = std::ranges::upper_bound(curve.runs, at, {}, [](const auto &points) { return points.front().at; });
    if (run == curve.runs.begin() || at > std::prev(run)->back().until + hold)
        return nullptr;
    return &*std::prev(std::ranges::upper_bound(*std::prev(run), at, {}, &DepthPoint::at));
}

qint64 largest(const DepthCurve &curve, const DepthSpan &span)
{
    const DepthPoint *first = pointAt(curve, span.from);
    qint64 result = first ? first->most : 0;
    for (const DepthPoint &point : curve.runs | std::views::join) {
        if (span.contains(point.at))
            result = std::max(result, point.most);
    }
    return result;
}

qint64 arrivals(const DepthCurve &curve, const DepthSpan &span)
{
    // While a broker's count lags behind a redrive, the removed messages look like arrivals, but the curve is flat.
    qint64 arrived = 0;
    qint64 risen = 0;
    for (const auto &run : curve.runs) {
        const DepthPoint *before = nullptr;
        for (const DepthPoint &point : run) {
            if (point.until >= span.from && point.at <= span.to) {
                arrived += point.arrived;
                risen += before ? point.most - std::min(before->last, point.least) : point.arrived;
            }
            before = &point;
        }
    }
    return std::min(arrived, risen);
}

EpochMs riseAge(const DepthCurve &curve, EpochMs now)
{
    if (curve.runs.empty())
        return 0;
    EpochMs age = std::min(now - curve.runs.front().front().at, minute * 60 * 24 * 6);
    for (const DepthPoint &point : curve.runs | std::views::join) {
        if (double(point.least) * 10 < double(curve.runs.back().back().last))
            age = now - point.at;
    }
    return age;
}

} // namespace dlo::depthsums
