// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/curveforecast.h"

#include "monitoring/depth/depthhistory.h"

#include <algorithm>
#include <ranges>

namespace dlo {

namespace {

using ForecastPoints = std::vector<ForecastPoint>;

struct ForecastInput
{
    ForecastPoints recent = {}; //!< the last run, in detail
    ForecastPoints hourly = {}; //!< the last run, over a week
    qint64 weekMinimum = 0; //!< including earlier runs
};

//! Gaps up to \a gapLimit, such as one failed poll, do not end the run.
ForecastPoints lastRunOf(const DepthCurve &curve, EpochMs gapLimit)
{
    ForecastPoints points;
    for (const auto &run : curve.runs) {
        if (!points.empty() && run.front().at - points.back().at > gapLimit)
            points.clear();
        for (const DepthPoint &point : run)
            points.push_back({point.until, point.last, point.redriven > 0, point.origin == DepthOrigin::Observed});
    }
    return points;
}

//! The sum is known only from the time at which both are known.
void addRun(ForecastPoints &sum, const ForecastPoints &run)
{
    std::erase_if(sum, [&](const ForecastPoint &point) { return run.empty() || point.at < run.front().at; });
    auto next = run.begin();
    for (ForecastPoint &point : sum) {
        for (; next != run.end() && next->at <= point.at; ++next)
            point.ours = point.ours || next->ours;
        point.isObserved = point.isObserved && std::prev(next)->isObserved;
        if (qAddOverflow(point.depth, std::prev(next)->depth, &point.depth)) {
            sum.clear();
            return;
        }
    }
}

//! Queues without a depth since \a aliveSince have been deleted and are left out.
ForecastInput sumOfQueues(const std::map<DepthKey, ForecastInput> &inputs, EpochMs aliveSince)
{
    std::optional<ForecastInput> sum;
    for (const auto &[key, input] : inputs) {
        if (!key.second.isEmpty() || input.recent.empty() || input.recent.back().at < aliveSince)
            continue;
        if (!sum) {
            sum = input;
            continue;
        }
        addRun(sum->recent, input.recent);
        addRun(sum->hourly, input.hourly);
        if (qAddOverflow(sum->weekMinimum, input.weekMinimum, &sum->weekMinimum))
            return {};
    }
    return sum.value_or(ForecastInput());
}

//! For how long the end of \a run has been sampled without a break longer than \a gapLimit.
EpochMs observedDuration(const ForecastPoints &run, EpochMs gapLimit)
{
    EpochMs since = run.back().at;
    for (const ForecastPoint &point : std::views::reverse(run)) {
        if (point.isObserved)
            since = point.at;
        else if (since - point.at > gapLimit)
            break;
    }
    return run.back().at - since;
}

Forecast forecastFrom(const ForecastInput &input, EpochMs now, EpochMs gapLimit)
{
    using enum Forecast::Kind;
    const Forecast recent = forecast(input.recent, now, gapLimit);
    if (input.recent.empty() || recent.kind == Growing || recent.kind == Shrinking)
        return recent;
    const qint64 depth = input.recent.back().depth;
    if (depth > input.recent.front().depth) {
        // The daily rate applies only if the recent points do not rule it out.
        const Forecast daily = forecast(input.hourly, now, gapLimit, depthDay);
        if (daily.kind == Growing && (recent.kind == Unknown || daily.leastPerHour <= recent.mostPerHour))
            return daily;
    }
    const bool hasRisen = depth - input.weekMinimum > std::max<qint64>(3, depth / 10);
    const EpochMs needed = hasRisen ? Forecast::longestWindow - gapLimit : Forecast::shortestWindow;
    return observedDuration(input.recent, gapLimit) >= needed ? recent : Forecast();
}

} // namespace

QHash<DepthKey, Forecast> forecastCurves(DepthHistory &history, const QString &broker, const QList<DepthKey> &keys,
                                         EpochMs now, EpochMs gapLimit)
{
    constexpr int recentPoints = 720;
    constexpr int weekHours = 7 * 24;
    if (keys.isEmpty())
        return {};
    const bool needsSum = keys.contains(DepthKey());
    const QList<DepthKey> wanted = needsSum ? QList<DepthKey>() : keys;
    const auto recent = history.curves(broker, wanted, now - Forecast::longestWindow, now, recentPoints);
    const auto week = history.curves(broker, wanted, now - weekHours * depthHour, now, weekHours);
    if (!recent || !week)
        return {};
    std::map<DepthKey, ForecastInput> inputs;
    for (const DepthCurve &curve : *recent)
        inputs[curve.key].recent = lastRunOf(curve, gapLimit);
    for (const DepthCurve &curve : *week) {
        ForecastInput &input = inputs[curve.key];
        input.hourly = lastRunOf(curve, gapLimit);
        input.weekMinimum = std::ranges::min(curve.runs | std::views::join, {}, &DepthPoint::least).least;
    }
    if (needsSum)
        inputs[DepthKey()] = sumOfQueues(inputs, now - gapLimit);
    QHash<DepthKey, Forecast> result;
    for (const DepthKey &key : keys)
        result.insert(key, forecastFrom(inputs[key], now, gapLimit));
    return result;
}

} // namespace dlo
