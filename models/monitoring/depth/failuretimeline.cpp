// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/failuretimeline.h"

#include <algorithm>

namespace dlo {

namespace {

//! A read and a sample that are this close describe the same state of the queue.
constexpr EpochMs readTolerance = 2 * depthMinute;

} // namespace

FailureTimeline::FailureTimeline(const FailureHistory &history)
    : m_readAt(history.readAt)
    , m_coversAll(history.isComplete && history.untimed == 0)
{
    for (const CauseHistory &cause : history.causes) {
        m_arrivals.insert(m_arrivals.end(), cause.arrivals.begin(), cause.arrivals.end());
        m_departures.insert(m_departures.end(), cause.departures.begin(), cause.departures.end());
    }
    std::ranges::stable_sort(m_arrivals);
    std::ranges::stable_sort(m_departures);
}

FailureTimeline FailureTimeline::withoutEvents() const
{
    return FailureTimeline(FailureHistory{.readAt = m_readAt, .isComplete = m_coversAll});
}

qint64 FailureTimeline::depthAt(EpochMs time) const
{
    return timesUpTo(m_arrivals, time) - timesUpTo(m_departures, time);
}

EpochMs FailureTimeline::nextChange(EpochMs after) const
{
    EpochMs next = std::numeric_limits<EpochMs>::max();
    for (const auto *events : {&m_arrivals, &m_departures}) {
        if (const auto found = std::ranges::upper_bound(*events, after); found != events->end())
            next = std::min(next, *found);
    }
    return next;
}

DepthPoint FailureTimeline::pointOf(EpochMs after, EpochMs until) const
{
    const qint64 arrived = timesUpTo(m_arrivals, until);
    const qint64 departed = timesUpTo(m_departures, until);
    const qint64 depth = arrived - departed;
    DepthPoint point{.at = until,
                     .until = until,
                     .least = depth,
                     .most = depth,
                     .last = depth,
                     .arrived = arrived - timesUpTo(m_arrivals, after),
                     .departed = departed - timesUpTo(m_departures, after),
                     .origin = DepthOrigin::Rebuilt};
    // A peak within the step lies just before one of its departures.
    for (qint64 i = departed - point.departed; point.arrived > 0 && i < departed; ++i)
        point.most = std::max(point.most, timesUpTo(m_arrivals, m_departures[size_t(i)]) - i);
    return point;
}

std::optional<FailureTimeline::Span> FailureTimeline::spanBetween(const DepthPoint *before, const DepthPoint *after,
                                                                  const DepthGrid &grid) const
{
    if (m_arrivals.empty() && !m_coversAll)
        return std::nullopt;
    const EpochMs last = after && after->at - readTolerance <= m_readAt ? after->at - 1 : m_readAt;
    if (!before) {
        // Zeros before the first failure need a history that explains the first sample, apart from live traffic.
        const bool explainsSample = !after || after->least - depthAt(after->at) <= after->least / 10;
        if (m_coversAll && explainsSample && !grid.changesOnly)
            return Span{0, last};
        return m_arrivals.empty() ? std::nullopt : std::optional(Span{m_arrivals.front(), last});
    }
    const EpochMs first = before->until + 1;
    const qint64 uncovered = before->last - depthAt(before->until);
    if (!after) {
        const bool isKnown = last > first + readTolerance && (uncovered <= 0 || !m_coversAll);
        return isKnown ? std::optional(Span{first, last, uncovered}) : std::nullopt;
    }
    if (nextChange(before->until) >= after->at) {
        // If the depth has changed all the same, the time of that change is unknown.
        const bool isUnchanged = before->last >= after->least && before->last <= after->most;
        return isUnchanged ? std::optional(Span{first, after->at - 1, uncovered}) : std::nullopt;
    }
    return Span{first, last, std::min(uncovered, std::max<qint64>(0, after->most - depthAt(after->at)))};
}

KeptPoints FailureTimeline::rebuild(const DepthPoint *before, const DepthPoint *after, const DepthGrid &grid) const
{
    KeptPoints points;
    const auto span = spanBetween(before, after, grid);
    if (!span)
        return points;
    const EpochMs first = std::max(span->first, stretchOf(grid.from, grid.step));
    const EpochMs last = std::min(span->last, stretchOf(grid.to, grid.step) + grid.step);
    bool isJoined = before && first == span->first;
    for (EpochMs previous = first - 1, at = first; at <= last && previous < last;) {
        DepthPoint point = pointOf(previous, at);
        // A failure time can be earlier than the arrival in the DLQ, so the next sample limits the depth.
        const qint64 departing = after ? timesUpTo(m_departures, after->at) - timesUpTo(m_departures, previous) : 0;
        for (qint64 *depth : {&point.least, &point.most, &point.last}) {
            *depth = std::max<qint64>(0, *depth + span->uncovered);
            if (after && *depth - departing > after->most)
                *depth = after->most + departing;
        }
        const bool isKnown = m_coversAll || point.last > 0;
        if (isKnown)
            points.push_back({.point = point, .samples = 0, .gap = isJoined ? 0 : KeptPoint::noneBefore});
        isJoined = isKnown;
        previous = at;
        const EpochMs unchangedUntil = grid.changesOnly ? std::min(nextChange(at) - 1, last) : at;
        at = std::min(last, stretchOf(unchangedUntil, grid.step) + grid.step);
    }
    return points;
}

} // namespace dlo
