// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthhistory.h"

#include <QList>
#include <QMap>

#include <algorithm>
#include <iterator>
#include <limits>
#include <optional>
#include <random>
#include <tuple>
#include <utility>
#include <vector>

namespace dlo::test {

inline const QString someBroker = QStringLiteral("http://broker.example:6632");
inline constexpr EpochMs someTime = 1'790'000'123'456; // 2026-09-21T14:15:23.456Z

//! One queue, "orders".
inline DepthReadingOf readingOf(EpochMs at, std::optional<qint64> depth)
{
    return {.broker = someBroker, .at = at, .samples = {{.key = {QStringLiteral("orders"), {}}, .depth = depth}}};
}

//! Keeps readings of "orders" for [from, to) in one transaction an hour, which is much quicker than one each.
template <typename DepthAt>
bool keepAll(DepthHistory &history, EpochMs from, EpochMs to, EpochMs pace, DepthAt depthAt)
{
    std::vector<DepthReadingOf> hour;
    for (EpochMs at = from; at < to; at += pace) {
        hour.push_back(readingOf(at, depthAt(at)));
        if ((at % depthHour < pace || at + pace >= to) && !history.keep(std::exchange(hour, {})))
            return false;
    }
    return true;
}

//! Sums that roll-up must not change: samples cannot be counted in a curve, but what each brought can.
using DepthSum = std::tuple<qint64, qint64, qint64, qint64, qint64, EpochMs, EpochMs>;

inline DepthSum sumOf(const std::vector<DepthPoint> &points)
{
    DepthSum sum{std::numeric_limits<qint64>::max(), 0, 0, 0, 0, 0, 0};
    auto &[least, most, arrived, departed, redriven, begin, end] = sum;
    for (const DepthPoint &point : points) {
        least = std::min(least, point.least);
        most = std::max(most, point.most);
        arrived += point.arrived;
        departed += point.departed;
        redriven += point.redriven;
        begin = begin == 0 ? point.at : begin;
        end = point.until;
    }
    return sum;
}

inline DepthSum sumOf(const DepthCurve &curve)
{
    std::vector<DepthPoint> all;
    for (const auto &run : curve.runs)
        all.insert(all.end(), run.begin(), run.end());
    return sumOf(all);
}

//! A plain list of all that was told, to compare with: three queues at one broker.
class PlainDepths
{
public:
    explicit PlainDepths(EpochMs gapLimit)
        : m_gapLimit(gapLimit)
    { }

    const QString broker = someBroker;

    DepthReadingOf next(EpochMs at, std::mt19937 &random)
    {
        DepthReadingOf reading{.broker = broker, .at = at, .gapLimit = m_gapLimit};
        for (const QString &queue : {QStringLiteral("emails"), QStringLiteral("orders"), QStringLiteral("payments")}) {
            DepthSample sample{.key = {queue, {}}};
            auto &list = m_lists[sample.key];
            const bool isUnknown = random() % 40 == 0;
            sample.arrived = qint64(random() % 5);
            sample.departed = qint64(random() % 3);
            sample.redriven = qint64(random() % 2);
            if (random() % 3 == 0)
                sample.oldest = at - EpochMs(random() % 100'000);
            if (!isUnknown)
                sample.depth = qint64(random() % (random() % 50 == 0 ? 100'000 : 100));
            list.push_back({at, sample});
            reading.samples.push_back(sample);
        }
        return reading;
    }

    [[nodiscard]] QList<DepthKey> keys() const { return m_lists.keys(); }

    [[nodiscard]] DepthSum sumOf(const DepthKey &key, EpochMs from, EpochMs to) const
    {
        std::vector<DepthPoint> points;
        for (const auto &[at, sample] : m_lists.value(key)) {
            if (sample.depth && at >= from && at <= to)
                points.push_back(pointOf(at, sample));
        }
        return test::sumOf(points);
    }

    //! What \a curve of [from, to] tells wrongly; empty: nothing. A gap that is shorter than \a shortest may be drawn
    //! over.
    [[nodiscard]] QString faultOf(const DepthCurve &curve, EpochMs from, EpochMs to, EpochMs shortest) const
    {
        std::vector<DepthPoint> points;
        for (const auto &run : curve.runs) {
            if (run.empty())
                return QStringLiteral("an empty run");
            points.insert(points.end(), run.begin(), run.end());
        }
        for (size_t i = 1; i < points.size(); ++i) {
            if (points[i].at <= points[i - 1].until)
                return QStringLiteral("points out of order");
        }
        const auto samples = m_lists.value(curve.key);
        for (const auto &[at, sample] : samples) {
            if (sample.depth && at >= from && at <= to && !isShown(points, at, *sample.depth))
                return QStringLiteral("%1 at %2 is not shown").arg(*sample.depth).arg(at);
        }
        for (const auto &[begin, end] : gaps(samples)) {
            if (end - begin >= shortest && isDrawnOver(curve, begin, end))
                return QStringLiteral("the gap from %1 to %2 is drawn over").arg(begin).arg(end);
        }
        return {};
    }

private:
    using List = std::vector<std::pair<EpochMs, DepthSample>>;

    static DepthPoint pointOf(EpochMs at, const DepthSample &sample)
    {
        return {.at = at,
                .until = at,
                .least = *sample.depth,
                .most = *sample.depth,
                .last = *sample.depth,
                .arrived = sample.arrived,
                .departed = sample.departed,
                .redriven = sample.redriven};
    }

    static bool isShown(const std::vector<DepthPoint> &points, EpochMs at, qint64 depth)
    {
        const auto after = std::ranges::upper_bound(points, at, {}, &DepthPoint::at);
        if (after == points.begin())
            return false;
        const DepthPoint &point = *std::prev(after);
        return at <= point.until && point.least <= depth && depth <= point.most;
    }

    static bool isDrawnOver(const DepthCurve &curve, EpochMs begin, EpochMs end)
    {
        return std::ranges::any_of(curve.runs,
                                   [&](const auto &run) { return run.front().at <= begin && run.back().until >= end; });
    }

    //! From the last known sample to the next one.
    [[nodiscard]] std::vector<std::pair<EpochMs, EpochMs>> gaps(const List &samples) const
    {
        std::vector<std::pair<EpochMs, EpochMs>> found;
        std::optional<EpochMs> last;
        bool known = false;
        for (const auto &[at, sample] : samples) {
            if (!sample.depth) {
                known = false;
                continue;
            }
            if (last && (!known || at - *last > m_gapLimit))
                found.emplace_back(*last, at);
            last = at;
            known = true;
        }
        return found;
    }

    EpochMs m_gapLimit;
    QMap<DepthKey, List> m_lists;
};

} // namespace dlo::test
