// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/robustrate.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace dlo::robustrate {

namespace {

constexpr std::size_t fewestStretches = 6;
constexpr std::size_t mostStretches = 12;
//! The how-manieth of the sorted pair means ends the interval at 95 %, for 6 to 12 values: one more than the largest
//! rank sum that Wilcoxon's signed-rank test refuses two-sided at 5 % (0, 2, 3, 5, 8, 10, 13).
constexpr std::array<std::size_t, mostStretches - fewestStretches + 1> intervalRank{1, 3, 4, 6, 9, 11, 14};

double median(std::vector<double> &values)
{
    const auto middle = values.begin() + std::ptrdiff_t(values.size() / 2);
    std::ranges::nth_element(values, middle);
    if (values.size() % 2 == 1)
        return *middle;
    return (*std::max_element(values.begin(), middle) + *middle) / 2;
}

} // namespace

std::vector<Point> evened(std::span<const Point> points)
{
    std::vector<Point> result;
    if (points.size() < 3)
        return result;
    result.reserve(points.size() - 2);
    for (std::size_t i = 1; i + 1 < points.size(); ++i) {
        const double before = points[i - 1].value;
        const double after = points[i + 1].value;
        const auto [low, high] = std::minmax(before, after);
        result.push_back({points[i].at, std::clamp(points[i].value, low, high)});
    }
    return result;
}

std::vector<Point> borders(std::span<const Point> points)
{
    const std::size_t stretches = std::clamp((points.size() - 1) / 2, fewestStretches, mostStretches);
    std::vector<Point> result;
    result.reserve(stretches + 1);
    for (std::size_t i = 0; i <= stretches; ++i)
        result.push_back(points[i * (points.size() - 1) / stretches]);
    return result;
}

Rate rateOf(std::span<const Point> borders, double slack)
{
    std::vector<double> rates;
    for (std::size_t i = 1; i < borders.size(); ++i)
        rates.push_back((borders[i].value - borders[i - 1].value) / (borders[i].at - borders[i - 1].at));
    std::vector<double> means; // of all pairs, each rate with itself too
    for (std::size_t i = 0; i < rates.size(); ++i) {
        for (std::size_t j = i; j < rates.size(); ++j)
            means.push_back((rates[i] + rates[j]) / 2);
    }
    std::ranges::sort(means);
    const std::size_t rank = intervalRank[std::clamp(rates.size(), fewestStretches, mostStretches) - fewestStretches];
    const double whole = (borders.back().value - borders.front().value) / (borders.back().at - borders.front().at);
    const double likely = (means[(means.size() - 1) / 2] + means[means.size() / 2]) / 2;
    return {.likely = likely,
            .least = std::min(means[rank - 1], std::min(likely, whole) - slack),
            .most = std::max(means[means.size() - rank], std::max(likely, whole) + slack)};
}

double middleStep(std::span<const Point> points)
{
    std::vector<double> steps;
    for (std::size_t i = 1; i < points.size(); ++i) {
        if (points[i].value != points[i - 1].value)
            steps.push_back(std::abs(points[i].value - points[i - 1].value));
    }
    return steps.empty() ? 0 : median(steps);
}

double distanceFromLine(std::span<const Point> points, double slope)
{
    std::vector<double> starts;
    for (const Point &point : points)
        starts.push_back(point.value - slope * (point.at - points.front().at));
    const double start = median(starts);
    double sum = 0;
    for (const double each : starts)
        sum += std::abs(each - start);
    return sum;
}

double distanceFromExponential(std::span<const Point> points, double slope)
{
    std::vector<double> starts;
    for (const Point &point : points)
        starts.push_back(std::log(point.value) - slope * (point.at - points.front().at));
    const double start = median(starts);
    double sum = 0;
    for (const Point &point : points)
        sum += std::abs(point.value - std::exp(start + slope * (point.at - points.front().at)));
    return sum;
}

std::optional<std::vector<Point>> logarithms(std::span<const Point> points)
{
    std::vector<Point> result;
    for (const Point &point : points) {
        if (point.value < 1)
            return std::nullopt;
        result.push_back({point.at, std::log(point.value)});
    }
    return result;
}

bool overlap(const Rate &one, const Rate &other)
{
    return one.least <= other.most && other.least <= one.most;
}

} // namespace dlo::robustrate
