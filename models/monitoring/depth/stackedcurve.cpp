// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/stackedcurve.h"

#include <algorithm>
#include <limits>
#include <numeric>

namespace dlo {

namespace {

//! The first moment in [from, until] at which the most messages may have been there.
EpochMs peakTime(const CauseHistory &history, EpochMs from, EpochMs until)
{
    if (history.arrivedBetween(from, until) == 0)
        return from;
    const auto most = [&history](EpochMs at) { return history.depthAt(at) + history.doubtfulAt(at); };
    EpochMs peak = most(until) > most(from) ? until : from;
    for (const auto *times : {&history.departures, &history.foundMissing}) {
        for (auto next = std::ranges::upper_bound(*times, from); next != times->end() && *next <= until;
             next = std::upper_bound(next, times->end(), *next)) {
            if (most(*next - 1) > most(peak))
                peak = *next - 1;
        }
    }
    return peak;
}

EpochMs nextEvent(const CauseHistory &history, EpochMs after)
{
    EpochMs next = std::numeric_limits<EpochMs>::max();
    for (const auto *times : {&history.arrivals, &history.departures, &history.foundMissing}) {
        if (const auto found = std::ranges::upper_bound(*times, after); found != times->end())
            next = std::min(next, *found);
    }
    return next;
}

//! Builds a StackedCurve from counts, in order of time.
class CurveStacker
{
public:
    CurveStacker(const CauseStack &stack, const StackedCurve::Timing &timing)
        : m_stack(&stack)
        , m_timing(timing)
    { }

    void addRun(const std::vector<DepthPoint> &counts)
    {
        m_curve.total.runs.emplace_back();
        m_curve.depths.emplace_back();
        m_rest = {};
        for (const DepthPoint &count : counts)
            add(count);
    }

    StackedCurve finish(const DepthPoint &latest)
    {
        if (m_timing.now < latest.until + m_timing.validFor) {
            const EpochMs now = std::max(m_timing.now, latest.until);
            const bool isExplained = m_rest.unread >= 0;
            if (isExplained)
                fill(now, latest.origin);
            const EpochMs moment = isExplained ? now : latest.until;
            append({.at = now, .until = latest.until + m_timing.validFor, .origin = latest.origin}, moment, m_rest);
        }
        return std::move(m_curve);
    }

private:
    //! What a count adds to the history.
    struct Rest
    {
        qint64 unread = 0; //!< messages that the history lacks; negative if it has too many
        qint64 gone = 0; //!< how many of CauseHistory::lastSeen have left

        bool operator==(const Rest &) const = default;
    };

    [[nodiscard]] const CauseHistory &all() const { return m_stack->all(); }

    [[nodiscard]] qint64 doubtfulAt(EpochMs time, const Rest &rest) const
    {
        return std::clamp<qint64>(timesUpTo(all().lastSeen, time) - rest.gone, 0, all().doubtfulAt(time));
    }

    [[nodiscard]] qint64 totalAt(EpochMs time, const Rest &rest) const
    {
        return std::max<qint64>(0, all().depthAt(time) + doubtfulAt(time, rest) + rest.unread);
    }

    //! The smallest change of the unread messages that explains a \a depth from up to \a lag before \a time.
    [[nodiscard]] Rest restOf(qint64 depth, EpochMs time, EpochMs lag, const Rest &before) const
    {
        const EpochMs earliest = time - lag;
        const qint64 arrived = all().arrivedBetween(earliest, time);
        const qint64 certain = all().depthAt(time);
        const qint64 most = all().depthAt(earliest) + all().doubtfulAt(earliest) + arrived;
        Rest rest{.unread = std::clamp(std::max<qint64>(before.unread, 0), depth - std::max(most, certain),
                                       depth - certain + arrived)};
        if (rest.unread < 0)
            rest.unread = depth - certain;
        rest.gone = timesUpTo(all().lastSeen, time)
            - std::clamp<qint64>(depth - rest.unread - certain, 0, all().doubtfulAt(time));
        return rest;
    }

    void add(const DepthPoint &count)
    {
        const EpochMs length = count.until - count.at;
        const bool isNarrow = length <= 2 * m_timing.step;
        const EpochMs lag = (count.origin == DepthOrigin::Rebuilt ? 0 : m_timing.lag) + (isNarrow ? length : 0);
        const Rest atPeak = isNarrow ? restOf(count.most, count.until, lag, m_rest) : m_rest;
        const Rest after = restOf(count.last, count.until, lag, atPeak);
        const bool continues = !m_curve.total.runs.back().empty() && m_rest.unread >= 0 && after.unread >= 0;
        // Of several samples, the history may know all that they show, and in more detail.
        const bool isExplained = length == 0
            || (isNarrow ? after.unread >= 0 && atPeak.unread == restOf(count.least, count.until, lag, after).unread
                        && atPeak.unread == after.unread
                         : continues && after == m_rest
                        && totalAt(peakTime(all(), count.at - lag, count.until), m_rest) == count.most);
        if (!isExplained) {
            addPeak(count, isNarrow ? 0 : lag);
        } else {
            if (!continues && length > 0) {
                m_rest = after;
                append({.at = count.at, .until = count.at, .origin = count.origin}, count.at, after);
            }
            if (continues || length > 0)
                fill(count.until - 1, count.origin);
            DepthPoint end = count;
            end.at = end.until;
            append(end, end.until, after);
        }
        m_rest = after;

        // A history that was read before the DLQ was emptied says nothing about the time after that.
        constexpr EpochMs countDelay = 120'000;
        static const CauseStack none;
        if (count.least == 0 && count.at > m_stack->readAt() + countDelay && all().depthAt(count.until) > 0) {
            m_stack = &none;
            m_rest = {.unread = count.last};
        }
    }

    void addPeak(const DepthPoint &count, EpochMs lag)
    {
        const EpochMs peak = peakTime(all(), count.at - lag, count.until);
        m_curve.total.runs.back().push_back(count);
        m_curve.depths.back().push_back(
            m_stack->depthsAt(peak, count.most, doubtfulAt(peak, restOf(count.most, peak, 0, m_rest))));
    }

    //! Adds the changes of the history between the last point and \a until.
    void fill(EpochMs until, DepthOrigin origin)
    {
        EpochMs at = m_curve.total.runs.back().back().until;
        for (EpochMs event = nextEvent(all(), at); event <= until; event = nextEvent(all(), at)) {
            const EpochMs end = std::min(event + m_timing.step - 1, until);
            for (const EpochMs moment : {event - 1, peakTime(all(), event, end), end}) {
                if (moment > std::exchange(at, std::max(at, moment)))
                    append({.at = moment, .until = moment, .origin = origin}, moment, m_rest);
            }
        }
    }

    void append(DepthPoint point, EpochMs moment, const Rest &rest)
    {
        point.least = point.most = point.last = totalAt(moment, rest);
        m_curve.total.runs.back().push_back(point);
        m_curve.depths.back().push_back(m_stack->depthsAt(moment, point.most, doubtfulAt(moment, rest)));
    }

    const CauseStack *m_stack;
    StackedCurve::Timing m_timing;
    StackedCurve m_curve;
    Rest m_rest;
};

//! The messages without a time that had been \a found by one time, and were not \a gone by another.
qint64 untimedDepth(const CauseHistory &cause, EpochMs found, EpochMs gone)
{
    return std::max<qint64>(0, timesUpTo(cause.untimedFound, found) - timesUpTo(cause.untimedGone, gone));
}

/*! Adds the messages without a time that a read had found by the end of \a point. If the count is too low for all,
   those that are the next to be gone are missing. Returns what is still grey. */
qint64 addFound(CauseStack::Depths &depths, const DepthPoint &point, const CauseStack &stack, EpochMs lag)
{
    const auto present = [&point](const CauseHistory &cause) { return untimedDepth(cause, point.until, point.until); };
    const auto nextGone = std::ranges::upper_bound(stack.all().untimedGone, point.until);
    const auto staying = [&](const CauseHistory &cause) {
        return untimedDepth(cause, point.until, nextGone == stack.all().untimedGone.end() ? point.until : *nextGone);
    };
    const auto leaving = [&](const CauseHistory &cause) { return present(cause) - staying(cause); };
    const auto justGone = [&](const CauseHistory &cause) {
        return untimedDepth(cause, point.until, point.at - lag - 1) - present(cause);
    };
    qint64 grey = point.most - std::reduce(depths.begin(), depths.end());
    if (grey < present(stack.all())) {
        grey -= stack.addUntimed(depths, staying, grey);
        return grey - stack.addUntimed(depths, leaving, grey);
    }
    grey -= stack.addUntimed(depths, present, grey);
    return grey - stack.addUntimed(depths, justGone, grey);
}

//! Keeps the depth level until the first of \a times between two points, so that no drop begins before its run.
void holdUntil(StackedCurve &curve, const std::vector<EpochMs> &times)
{
    for (size_t run = 0; run < curve.depths.size(); ++run) {
        const auto points = std::exchange(curve.total.runs[run], {});
        const auto depths = std::exchange(curve.depths[run], {});
        for (size_t i = 0; i < points.size(); ++i) {
            curve.total.runs[run].push_back(points[i]);
            curve.depths[run].push_back(depths[i]);
            const auto next = std::ranges::upper_bound(times, points[i].until + 1);
            if (i + 1 == points.size() || next == times.end() || *next > points[i + 1].at
                || points[i + 1].most >= points[i].most)
                continue;
            DepthPoint held{.at = *next - 1, .until = *next - 1, .origin = points[i].origin};
            held.least = held.most = held.last = points[i].most;
            curve.total.runs[run].push_back(held);
            curve.depths[run].push_back(depths[i]);
        }
    }
}

/*! A message without a time has its cause from the read that found it. The rise that leads to a read belongs to the
    causes that it found. If they are several, and only some of the messages had arrived, it stays grey. */
void addUntimed(StackedCurve &curve, const CauseStack &stack, EpochMs lag)
{
    const std::vector<EpochMs> &reads = stack.all().untimedFound;
    if (reads.empty())
        return;
    holdUntil(curve, stack.all().untimedGone);
    auto nextRead = reads.end();
    qint64 laterGrey = 0;
    qint64 unread = 0; // after the next read
    bool isRising = false;
    for (size_t run = curve.depths.size(); run-- > 0;) {
        for (size_t i = curve.depths[run].size(); i-- > 0;) {
            const DepthPoint &point = curve.total.runs[run][i];
            CauseStack::Depths &depths = curve.depths[run][i];
            const qint64 grey = addFound(depths, point, stack, lag);
            if (const auto read = std::ranges::upper_bound(reads, point.until); read != nextRead) {
                nextRead = read;
                unread = laterGrey;
                isRising = true;
            }
            laterGrey = grey;
            const auto found = [&](const CauseHistory &cause) {
                return std::ssize(std::ranges::equal_range(cause.untimedFound, *nextRead));
            };
            isRising = isRising && grey > unread && grey - unread <= found(stack.all());
            if (!isRising)
                continue;
            const qint64 all = found(stack.all());
            const auto hasAll = [&](const CauseStack::Cause &cause) { return found(cause.history) == all; };
            if (grey - unread == all || std::ranges::any_of(stack.causes(), hasAll))
                laterGrey -= stack.addUntimed(depths, found, grey - unread);
        }
    }
}

} // namespace

StackedCurve StackedCurve::of(const CauseStack &stack, const DepthCurve &counts, const Timing &timing)
{
    if (counts.runs.empty())
        return {};
    CurveStacker stacker(stack, timing);
    for (const auto &run : counts.runs)
        stacker.addRun(run);
    StackedCurve curve = stacker.finish(counts.runs.back().back());
    addUntimed(curve, stack, timing.lag);
    return curve;
}

const CauseStack::Depths &StackedCurve::depthsOf(const DepthPoint &point) const
{
    const auto run = std::ranges::find_if(total.runs, [&point](const std::vector<DepthPoint> &points) {
        return std::less_equal()(points.data(), &point) && std::less_equal()(&point, &points.back());
    });
    return depths[size_t(run - total.runs.begin())][size_t(&point - run->data())];
}

} // namespace dlo
