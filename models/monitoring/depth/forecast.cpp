// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/forecast.h"

#include "monitoring/depth/robustrate.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace dlo {

namespace {

using robustrate::Point;
using robustrate::Rate;
using Points = std::span<const Point>;

constexpr double msPerHour = 60.0 * 60 * 1000;
constexpr double ruleOfThree = 3;
constexpr double smallestJump = 8; //!< letters; fewer that come together are no jump
constexpr double fewestToDouble = 10; //!< of fewer letters it says nothing that they double
constexpr double widest = 4; //!< most a rate may be of its least for a time to be told
constexpr double steadyShare = 0.1;

double duration(Points points)
{
    return points.back().at - points.front().at;
}

bool isEnough(Points points)
{
    return points.size() >= robustrate::fewestPoints && duration(points) >= double(Forecast::shortestWindow);
}

//! What came after our own work, and after the clock was last put back.
std::span<const ForecastPoint> undisturbed(std::span<const ForecastPoint> run, EpochMs now, EpochMs window)
{
    auto first = run.size();
    while (first > 0) {
        const ForecastPoint &point = run[first - 1];
        if (first < run.size() && (point.at >= run[first].at || run[first].ours))
            break;
        if (now - point.at > window)
            break;
        --first;
    }
    return run.subspan(first);
}

//! What came after the last jump: one step that is half of all movement.
Points afterJumps(Points points)
{
    for (;;) {
        double movement = 0;
        for (std::size_t i = 1; i < points.size(); ++i)
            movement += std::abs(points[i].value - points[i - 1].value);
        std::size_t last = 0;
        for (std::size_t i = 1; i < points.size(); ++i) {
            const double step = std::abs(points[i].value - points[i - 1].value);
            if (step >= smallestJump && step >= movement / 2)
                last = i;
        }
        if (last == 0)
            return points;
        points = points.subspan(last);
    }
}

Points newest(Points points, double share)
{
    const double from = points.back().at - duration(points) * share;
    const auto first = std::ranges::lower_bound(points, from, {}, &Point::at);
    return points.subspan(std::size_t(first - points.begin()));
}

//! What three movements that by chance came, or did not, make of the rate.
double slackOf(Points points)
{
    return ruleOfThree * std::max(1.0, robustrate::middleStep(points)) / duration(points);
}

Rate overallRate(Points points)
{
    return robustrate::rateOf(robustrate::borders(points), slackOf(points));
}

struct Found
{
    Rate rate = {};
    double duration = 0;
};

Forecast::Kind kindOf(const Found &found, double depth)
{
    if (found.rate.least > 0)
        return Forecast::Kind::Growing;
    if (found.rate.most < 0)
        return Forecast::Kind::Shrinking;
    const double change = std::max(-found.rate.least, found.rate.most) * found.duration;
    return change <= std::max(ruleOfThree * 1.01, depth * steadyShare) ? Forecast::Kind::Steady
                                                                       : Forecast::Kind::Unknown;
}

//! So far from zero that it is no chance find of whoever looked more than once.
bool isClear(const Rate &rate)
{
    constexpr double wider = 1.5;
    return rate.likely - wider * (rate.likely - rate.least) > 0 || rate.likely + wider * (rate.most - rate.likely) < 0;
}

//! By the longest stretch that no shorter one contradicts; when that decides nothing, by a shorter one that is clear.
Found linear(Points points)
{
    std::vector<Found> found;
    for (const double share : {1.0, 1.0 / 4, 1.0 / 16}) {
        if (const Points part = newest(points, share); isEnough(part))
            found.push_back({overallRate(part), duration(part)});
    }
    const auto holds = [&found](const Found &longer) {
        return std::ranges::all_of(found, [&longer](const Found &other) {
            return other.duration >= longer.duration || robustrate::overlap(longer.rate, other.rate);
        });
    };
    const auto first = std::ranges::find_if(found, holds); // the last one holds in any case
    if (kindOf(*first, points.back().value) != Forecast::Kind::Unknown)
        return *first;
    const auto clear = std::find_if(first + 1, found.end(),
                                    [&holds](const Found &shorter) { return holds(shorter) && isClear(shorter.rate); });
    return clear != found.end() ? *clear : *first;
}

//! Of the logarithm; nothing unless that is clearly the better line.
std::optional<Rate> exponential(Points points)
{
    const auto borders = robustrate::borders(points);
    const double depth = borders.back().value;
    if (depth < fewestToDouble || depth < 2 * borders.front().value)
        return std::nullopt;
    const auto logs = robustrate::logarithms(borders);
    if (!logs)
        return std::nullopt;
    const Rate rate = robustrate::rateOf(*logs, slackOf(points) / depth);
    const double straight = robustrate::distanceFromLine(borders, robustrate::rateOf(borders).likely);
    if (rate.least <= 0 || robustrate::distanceFromExponential(borders, rate.likely) >= straight / 2)
        return std::nullopt;
    if (const Points part = newest(points, 0.25); isEnough(part)) {
        const auto partLogs = robustrate::logarithms(robustrate::borders(part));
        if (!partLogs || !robustrate::overlap(rate, robustrate::rateOf(*partLogs, slackOf(part) / depth)))
            return std::nullopt;
    }
    return rate;
}

//! \a amount at a \a rate, both above zero.
std::optional<Forecast::Span> timeFor(double amount, const Rate &rate)
{
    if (rate.least <= 0 || rate.most > widest * rate.least || amount / rate.likely > double(Forecast::farthest))
        return std::nullopt;
    return Forecast::Span{.likely = EpochMs(std::llround(amount / rate.likely)),
                          .least = EpochMs(std::llround(amount / rate.most)),
                          .most = EpochMs(std::llround(amount / rate.least))};
}

Forecast told(const Found &found, double depth)
{
    Forecast result;
    result.kind = kindOf(found, depth);
    if (result.kind == Forecast::Kind::Unknown)
        return result;
    result.perHour = found.rate.likely * msPerHour;
    result.leastPerHour = found.rate.least * msPerHour;
    result.mostPerHour = found.rate.most * msPerHour;
    if (result.kind == Forecast::Kind::Growing && depth >= fewestToDouble)
        result.doublesIn = timeFor(depth, found.rate);
    if (result.kind == Forecast::Kind::Shrinking)
        result.emptyIn = timeFor(depth, {-found.rate.likely, -found.rate.most, -found.rate.least});
    return result;
}

Forecast toldExponential(const Rate &logRate, double depth)
{
    Forecast result;
    result.kind = Forecast::Kind::Growing;
    result.exponential = true;
    result.perHour = depth * logRate.likely * msPerHour;
    result.leastPerHour = depth * logRate.least * msPerHour;
    result.mostPerHour = depth * logRate.most * msPerHour;
    result.doublesIn = timeFor(std::numbers::ln2, logRate);
    return result;
}

//! It cannot shrink any more, and what it did on the way there tells nothing of what comes.
bool isEmptied(std::span<const ForecastPoint> run)
{
    return std::ranges::all_of(run.last(3), [](const ForecastPoint &point) { return point.depth <= 0; });
}

} // namespace

Forecast forecast(std::span<const ForecastPoint> run, EpochMs now, EpochMs gapLimit, EpochMs window)
{
    if (run.empty() || now - run.back().at > gapLimit || run.back().at - now > gapLimit)
        return {};
    run = undisturbed(run, now, window);
    std::vector<Point> points;
    points.reserve(run.size());
    for (const ForecastPoint &point : run)
        points.push_back({double(point.at), double(point.depth)});
    const auto evened = robustrate::evened(points);
    const Points usable = afterJumps(evened);
    if (usable.empty() || !isEnough(usable))
        return {};
    const double depth = usable.back().value;
    if (const auto rate = exponential(usable))
        return toldExponential(*rate, depth);
    Found found = linear(usable);
    if (isEmptied(run) && found.rate.most < 0)
        found.rate = {.likely = 0, .least = 0, .most = 0};
    const Forecast result = told(found, depth);
    const bool hasJustJumped = usable.size() < evened.size() && duration(usable) < msPerHour / 4;
    return hasJustJumped && result.kind == Forecast::Kind::Steady ? Forecast() : result;
}

} // namespace dlo
