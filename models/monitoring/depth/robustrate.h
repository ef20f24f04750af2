// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <optional>
#include <span>
#include <vector>

namespace dlo {

//! How fast something grows, from a few stretches of it. What it rests on is told at Forecast. Pure, any thread.
namespace robustrate {

struct Point
{
    double at = 0;
    double value = 0;
};

//! In the unit of value for one of at, with its interval at 95 %.
struct Rate
{
    double likely = 0;
    double least = 0;
    double most = 0;
};

//! Fewer points tell nothing.
inline constexpr std::size_t fewestPoints = 13;

//! Each value but the first and the last: the middle one of itself and its neighbours. Times increase.
[[nodiscard]] std::vector<Point> evened(std::span<const Point> points);
//! The ends of 6 to 12 stretches of about as many points each. There are fewestPoints or more.
[[nodiscard]] std::vector<Point> borders(std::span<const Point> points);
//! By the rates of the stretches between \a borders; at least \a slack wide to either side of what is likely and of
//! what the whole did. There are 7 to 13 borders.
[[nodiscard]] Rate rateOf(std::span<const Point> borders, double slack = 0);
//! How much the value changes at once, where it changes: the middle one of those changes; 0 where it never does.
[[nodiscard]] double middleStep(std::span<const Point> points);
//! Sum of distances of \a points from the line of that \a slope that lies nearest to them.
[[nodiscard]] double distanceFromLine(std::span<const Point> points, double slope);
//! The same with the line in logarithms, and the distances not. All values are above 0.
[[nodiscard]] double distanceFromExponential(std::span<const Point> points, double slope);
//! The points with the logarithms of their values; nothing when one of them is below 1.
[[nodiscard]] std::optional<std::vector<Point>> logarithms(std::span<const Point> points);

[[nodiscard]] bool overlap(const Rate &one, const Rate &other);

} // namespace robustrate

} // namespace dlo
