// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "watch/groupdepthcounter.h"

#include "session/depthsurvey.h"
#include "session/session.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace dlo {

namespace {

//! One group can gain what another loses, which leaves the queue's depth as it was.
constexpr EpochMs groupCountLifetime = 60'000;
constexpr int pausePerCountingTime = 9;

} // namespace

GroupDepthCounter::GroupDepthCounter(Session &session, std::function<EpochMs()> clock)
    : m_session(session)
    , m_clock(std::move(clock))
{
    connect(&session, &Session::acted, this, [this](const Verdict &verdict) {
        for (auto &[key, group] : m_groups)
            group.isOutdated = group.isOutdated || key.first == verdict.letter.queue;
    });
}

void GroupDepthCounter::update(const DepthPoll &poll, const std::map<DepthKey, DepthReading> &wanted)
{
    std::erase_if(m_groups, [&wanted](const auto &each) { return !wanted.contains(each.first); });
    for (const auto &[key, queue] : wanted) {
        Group &group = m_groups[key];
        const EpochMs age = std::abs(poll.at - group.countedAt);
        if (std::exchange(group.queueDepth, queue.depth) != queue.depth || !group.depth || age >= groupCountLifetime)
            group.isOutdated = true;
        if (queue.depth == 0 && !group.isDue)
            group = {.depth = 0, .queueDepth = 0, .countedAt = poll.at, .isOutdated = false};
        if (!group.isOutdated && !group.isDue) {
            Q_EMIT counted(
                poll, {.queue = key.first, .group = key.second, .depth = group.depth, .isCurrent = queue.isCurrent});
        } else if (!group.isDue && age >= group.pause) {
            group.isDue = true;
        } else if (group.depth) {
            Q_EMIT postponed(key, std::min(*group.depth, queue.depth.value_or(*group.depth)));
        }
    }
    if (!m_isCounting)
        countDue();
}

QCoro::Task<> GroupDepthCounter::countDue()
{
    const QPointer self(this);
    m_isCounting = true;
    while (m_session.isReady() && !m_groups.empty()) {
        auto group = std::ranges::min_element(
            m_groups, {}, [](const auto &each) { return std::pair(!each.second.isDue, each.second.countedAt); });
        if (!group->second.isDue)
            break;
        group->second.isOutdated = false;
        const DepthKey key = group->first;
        const EpochMs began = m_clock();
        const auto count = co_await countGroup(m_session.client(), key.first, key.second);
        if (!self)
            co_return;
        group = m_groups.find(key);
        if (group == m_groups.end())
            continue;
        Group &state = group->second;
        DepthPoll poll{.at = m_clock(), .isActing = m_session.counts().actionsInFlight() > 0};
        poll.duration = std::max<EpochMs>(0, poll.at - began);
        poll.gapLimit = m_session.depth().gapLimit() + state.pause + poll.duration;
        state.isDue = false;
        state.depth = count.value_or(std::nullopt);
        state.countedAt = poll.at;
        state.pause = pausePerCountingTime * std::min(poll.duration, groupCountLifetime); // it may span a suspend
        if (!count && count.error().retryAfter)
            state.pause = std::max<EpochMs>(state.pause, count.error().retryAfter->count());
        // The tree shows the count that an alert names.
        const bool hasChanged = state.depth && state.queueDepth && !state.isOutdated && !poll.isActing
            && m_session.counts().counted().countGroup(key.first, key.second, std::min(*state.depth, *state.queueDepth),
                                                       *state.queueDepth);
        Q_EMIT counted(poll, {.queue = key.first, .group = key.second, .depth = state.depth, .isCurrent = true});
        if (hasChanged)
            Q_EMIT m_session.dataChanged();
    }
    m_isCounting = false;
}

} // namespace dlo
