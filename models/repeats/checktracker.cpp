// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "repeats/checktracker.h"

#include "journal/kinship.h"

#include <algorithm>
#include <utility>

namespace dlo {

void CheckTracker::add(RedriveId redrive, const QString &queue, EpochMs sentAt, bool hasId, const QString &origin)
{
    Redrive &tracked = m_redrives[redrive];
    tracked.isTraceable = tracked.isTraceable && hasId;
    Queue &state = tracked.queues[queue];
    state.firstSentAt = state.messages == 0 ? sentAt : std::min(state.firstSentAt, sentAt);
    state.lastSentAt = std::max(state.lastSentAt, sentAt);
    state.origins.insert(origin);
    ++state.messages;
    state.lastAdded = ++m_added;
    state.checkedAt.reset();
}

void CheckTracker::remove(RedriveId redrive, const QString &queue)
{
    const auto tracked = m_redrives.find(redrive);
    if (tracked == m_redrives.end())
        return;
    auto &queues = tracked->second.queues;
    if (const auto state = queues.find(queue); state != queues.end() && --state->messages == 0)
        queues.erase(state);
    if (queues.isEmpty())
        m_redrives.erase(tracked);
}

std::optional<EpochMs> CheckTracker::Redrive::checkedAt() const
{
    if (std::ranges::any_of(queues, &Queue::isInDoubt))
        return RepeatCheck::inDoubt;
    std::optional<EpochMs> oldest;
    for (const Queue &queue : queues) {
        if (!queue.checkedAt)
            return std::nullopt;
        oldest = std::min(oldest.value_or(*queue.checkedAt), *queue.checkedAt);
    }
    return isTraceable ? oldest : std::nullopt;
}

std::vector<RepeatCheck> CheckTracker::finish(const DlqReading &reading, quint64 addedBefore)
{
    for (auto &[id, redrive] : m_redrives) {
        if (const auto queue = redrive.queues.find(reading.queue); queue != redrive.queues.end()) {
            const bool coversAll = reading.coversFrom && *reading.coversFrom <= queue->firstSentAt;
            queue->hasGap = !coversAll && (queue->hasGap || !reading.isComplete);
            if (!queue->hasGap && queue->lastAdded <= addedBefore)
                queue->checkedAt = std::max(queue->checkedAt.value_or(0), reading.beganAt);
        }
    }
    return takeChanged();
}

std::vector<RepeatCheck> CheckTracker::finishList(EpochMs beganAt, const Coverage &covers,
                                                  std::optional<EpochMs> unattributedAt)
{
    for (auto &[id, redrive] : m_redrives) {
        for (auto queue = redrive.queues.begin(); queue != redrive.queues.end(); ++queue) {
            const auto isCovered = [&](const QString &origin) { return covers(origin, queue.key()); };
            if (beganAt < queue->lastSentAt || !std::ranges::all_of(std::as_const(queue->origins), isCovered))
                continue;
            queue->isInDoubt
                = queue->isInDoubt || (unattributedAt && kinship::failedAfter(*unattributedAt, queue->firstSentAt));
            queue->hasGap = queue->isInDoubt;
            if (!queue->hasGap)
                queue->checkedAt = std::max(queue->checkedAt.value_or(0), beganAt);
        }
    }
    return takeChanged();
}

std::vector<RepeatCheck> CheckTracker::withdraw(const QString &dlq, const Capabilities &can,
                                                const std::vector<dlo::Queue> &queues)
{
    std::vector<RepeatCheck> checks;
    for (auto &[id, redrive] : m_redrives) {
        for (auto queue = redrive.queues.begin(); queue != redrive.queues.end(); ++queue) {
            const auto failsThere = [&](const QString &origin) {
                return dlq.isEmpty() || repeatFailureQueuesOf(can, queues, origin, queue.key()).contains(dlq);
            };
            if (std::ranges::none_of(std::as_const(queue->origins), failsThere))
                continue;
            queue->checkedAt.reset();
            queue->hasGap = true;
            checks.push_back({id, RepeatCheck::withdrawn});
        }
    }
    return checks;
}

std::vector<RepeatCheck> CheckTracker::withdraw(const CheckObstacles &obstacles) const
{
    constexpr EpochMs longestLag = 60'000;
    std::vector<RepeatCheck> checks;
    for (const auto &[id, redrive] : m_redrives) {
        for (const auto &[destination, queue] : redrive.queues.asKeyValueRange()) {
            if (!obstacles.contains(destination))
                continue;
            const bool isFinal = obstacles[destination].kind == CheckObstacle::Kind::LosesFailures;
            checks.push_back(
                {id, isFinal ? RepeatCheck::inDoubt : RepeatCheck::withdrawn, queue.lastSentAt + longestLag});
        }
    }
    return checks;
}

std::vector<RepeatCheck> CheckTracker::takeChanged()
{
    std::vector<RepeatCheck> checks;
    for (auto &[id, redrive] : m_redrives) {
        if (const auto at = redrive.checkedAt(); at && std::exchange(redrive.reportedAt, at) != at)
            checks.push_back({id, *at});
    }
    return checks;
}

QStringList CheckTracker::otherPlaces(const QString &dlq, const Capabilities &can,
                                      const std::vector<dlo::Queue> &queues) const
{
    QStringList others;
    for (const auto &[id, redrive] : m_redrives) {
        for (const auto &[destination, queue] : redrive.queues.asKeyValueRange()) {
            for (const QString &origin : queue.origins) {
                if (QStringList places = repeatFailureQueuesOf(can, queues, origin, destination); places.removeOne(dlq))
                    others += places;
            }
        }
    }
    others.removeDuplicates();
    return others;
}

QHash<QString, EpochMs> CheckTracker::queuesOf(RedriveId redrive) const
{
    QHash<QString, EpochMs> queues;
    if (const auto tracked = m_redrives.find(redrive); tracked != m_redrives.end()) {
        for (const auto &[name, queue] : tracked->second.queues.asKeyValueRange())
            queues.insert(name, queue.firstSentAt);
    }
    return queues;
}

CheckState CheckTracker::stateOf(RedriveId redrive) const
{
    const auto tracked = m_redrives.find(redrive);
    if (tracked == m_redrives.end())
        return CheckState::Possible;
    if (!tracked->second.isTraceable)
        return CheckState::Untraceable;
    return std::ranges::any_of(tracked->second.queues, &Queue::hasGap) ? CheckState::Incomplete : CheckState::Possible;
}

} // namespace dlo
