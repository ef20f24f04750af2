// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "repeats/scanschedule.h"

#include <algorithm>
#include <utility>

namespace dlo {

//! Never earlier than the pace allows.
void ScanSchedule::want(State &state, Time at) const
{
    if (state.begunAt)
        at = std::max(at, *state.begunAt + m_interval);
    state.dueAt = state.dueAt ? std::min(*state.dueAt, at) : at;
}

void ScanSchedule::noteSent(const QString &queue, EpochMs at, bool isNews, Time now)
{
    const bool isFirst = !m_queues.contains(queue);
    State &state = m_queues[queue];
    state.since = isFirst ? at : std::min(state.since, at);
    state.sentMeanwhile = true;
    if (isNews)
        state.sentAt = now;
    want(state, isNews ? now + m_settling : now);
}

void ScanSchedule::noteDepth(const QString &queue, std::optional<qint64> depth, Time now)
{
    const auto found = m_queues.find(queue);
    if (found == m_queues.end())
        return;
    State &state = *found;
    if (depth) {
        // Unknown before, it may have been less when a scan began.
        const bool isNew = state.isUnknown || (!state.depth && state.begunAt);
        const bool mayHaveRisen = isNew ? *depth > 0 : state.depth && *depth > *state.depth;
        if (mayHaveRisen)
            want(state, now);
        state.depth = depth;
        state.isUnknown = false;
        return;
    }
    state.isUnknown = true; // an empty queue may be left out
    if (state.sentAt && now - *state.sentAt < unknownFor && state.begunAt && !state.dueAt)
        want(state, *state.begunAt + unknownPace);
}

std::optional<ScanSchedule::Scan> ScanSchedule::begin(Time now)
{
    auto first = m_queues.end();
    for (auto it = m_queues.begin(); it != m_queues.end(); ++it) {
        if (it->dueAt && *it->dueAt <= now && (first == m_queues.end() || *it->dueAt < *first->dueAt))
            first = it;
    }
    if (first == m_queues.end())
        return std::nullopt;
    first->dueAt.reset();
    first->begunAt = now;
    first->sentMeanwhile = false;
    return Scan{.queue = first.key(), .since = first->since};
}

std::optional<ScanSchedule::Time> ScanSchedule::nextAt() const
{
    std::optional<Time> next;
    for (const State &state : m_queues) {
        if (state.dueAt)
            next = next ? std::min(*next, *state.dueAt) : *state.dueAt;
    }
    return next;
}

void ScanSchedule::done(const QString &queue, std::optional<EpochMs> newest)
{
    const auto found = m_queues.find(queue);
    // What was sent meanwhile may have failed before the newest one that was read.
    if (found == m_queues.end() || !newest || found->sentMeanwhile)
        return;
    found->since = std::max(found->since, *newest);
}

void ScanSchedule::failed(const QString &queue)
{
    const auto found = m_queues.find(queue);
    if (found != m_queues.end())
        want(*found, found->begunAt.value_or(Time(0)) + m_interval);
}

} // namespace dlo
