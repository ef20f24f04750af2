// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "verification/consumerprogress.h"

#include "verification/failurequeues.h"

#include <algorithm>

namespace dlo::consumerprogress {

namespace {

using Reason = Verification::Reason;
using failurequeues::messagesIn;
using failurequeues::readyIn;

//! The oldest unconsumed message is newer than the copies. Ages are in whole seconds.
bool isBeyond(const DestinationCopies &copies, std::optional<qint64> lagMs, EpochMs now)
{
    return lagMs && *lagMs + 1000 < now - copies.lastSentAt;
}

//! How long the retries of a copy can take in the retry queues.
struct Retries
{
    QString busyQueue = {};
    QString unboundedQueue = {}; //!< it has messages with an unknown delay
    EpochMs duration = 0;
    bool hasLongDelays = false; //!< now, so that a later sample sees when they end
};

Retries retriesOf(const DestinationCopies &copies, const Sample &sample)
{
    constexpr EpochMs longestUnseenDelay = 10'000; // a message can come and go between two samples
    constexpr int usualRetries = 3;
    Retries retries;
    if (sample.destination.delayed > 0 && !sample.destination.timeToDlqMs)
        retries.busyQueue = retries.unboundedQueue = sample.destination.name;
    for (const Queue &queue : sample.retryQueues) {
        const bool isBusy = !queue.pending || messagesIn(queue) > 0;
        const bool isShort = queue.retryDelayMs && *queue.retryDelayMs <= longestUnseenDelay;
        if (isBusy)
            retries.busyQueue = queue.name;
        if (isBusy && !queue.retryDelayMs)
            retries.unboundedQueue = queue.name;
        if (isBusy || isShort)
            retries.duration += queue.retryDelayMs.value_or(0) * std::max(copies.retries, usualRetries);
        retries.hasLongDelays = retries.hasLongDelays || (isBusy && !isShort);
    }
    retries.hasLongDelays = retries.hasLongDelays || !retries.unboundedQueue.isEmpty();
    return retries;
}

//! Counts what was consumed since the last sample against the backlog.
void advance(History &history, const Queue &queue, EpochMs now)
{
    const qint64 depth = messagesIn(queue);
    qint64 consumed = 0;
    if (history.measuredAt == 0) {
        history.measuredAt = now;
        history.ahead = history.backlog = queue.acknowledged ? depth : readyIn(queue);
        history.inFlight = queue.acknowledged ? queue.inFlight.value_or(0) : 0;
    } else if (queue.acknowledged && history.acknowledged) {
        consumed = std::max<qint64>(0, *queue.acknowledged - *history.acknowledged);
    } else {
        consumed = std::max<qint64>(0, history.depth - depth); // at least that many
    }
    history.hasConsumed = history.hasConsumed || consumed > 0;
    if (const qint64 longest = queue.timeToDlqMs.value_or(0); longest > 0 && history.sampledAt > 0) {
        // Steady counts show no rate. But no message stays in flight for longer than it takes to reach the DLQ.
        constexpr EpochMs longestGap = 30'000;
        history.inFlightMs += queue.inFlight.value_or(0) * std::min(now - history.sampledAt, longestGap);
        consumed = std::max(consumed, history.inFlightMs / longest);
        history.inFlightMs %= longest;
    }
    if (history.reachedAt == 0) {
        const qint64 before = history.ahead;
        history.ahead
            = std::clamp<qint64>(before - consumed, 0, queue.acknowledged && depth > 0 ? before : readyIn(queue));
        if (history.ahead == 0) {
            const double share = consumed > before ? double(before) / double(consumed) : 1;
            history.reachedAt = now - EpochMs(double(now - history.sampledAt) * (1 - share));
            history.hasConsumed = history.hasConsumed && consumed > before;
        }
    }
    history.sampledAt = now;
    history.depth = depth;
    history.acknowledged = queue.acknowledged;
}

//! After the backlog: a copy may be prefetched, in flight or waiting for a retry.
Verification awaitFailures(const DestinationCopies &copies, const Capabilities &can, const Sample &sample,
                           const Retries &retries, History &history)
{
    const Queue &queue = sample.destination;
    if (!retries.unboundedQueue.isEmpty())
        return {.reason = Reason::InRetryQueue, .queue = retries.unboundedQueue};
    if (!queue.timeToDlqMs && can.statisticsSeconds == 0)
        return {.reason = Reason::InFlight, .queue = queue.name};
    const double prefetched = double(history.inFlight) / double(std::max<qint64>(history.backlog, 1));
    const EpochMs countedAt = history.reachedAt + can.statisticsSeconds * EpochMs(1000);
    history.hadNoneInFlight = history.hadNoneInFlight || (sample.at >= countedAt && queue.inFlight.value_or(0) == 0);
    // While other messages pass it, a consumer may be working on a copy until a timeout fails it.
    constexpr EpochMs slowestFailure = 120'000;
    const EpochMs processing = queue.timeToDlqMs.value_or(history.hadNoneInFlight ? 0 : slowestFailure);
    const EpochMs until = countedAt + EpochMs(double(history.reachedAt - history.measuredAt) * prefetched) + processing
        + retries.duration;
    if (sample.at < until && retries.busyQueue.isEmpty())
        return {.reason = Reason::InFlight, .queue = queue.name, .until = until};
    if (sample.at < until)
        return {.reason = Reason::InRetryQueue, .queue = retries.busyQueue, .until = until};
    const bool isSteady = !queue.acknowledged && queue.inFlight > 0 && messagesIn(queue) > copies.count
        && readyIn(queue) <= history.backlog;
    if (history.hasConsumed || messagesIn(queue) == 0 || isSteady)
        return {.reason = Reason::None, .isEstimated = true};
    if (isIdle(queue)) // the consumer has returned what it held
        history = {};
    return {.reason = Reason::InFlight, .queue = queue.name};
}

} // namespace

std::expected<std::vector<ConsumerGroup>, Verification> requiredGroups(const DestinationCopies &copies,
                                                                       std::vector<ConsumerGroup> groups)
{
    std::erase_if(groups, [&](const ConsumerGroup &group) {
        return group.queue != copies.queue || isConsoleConsumer(group.name);
    });
    QSet<QString> required;
    bool needsAll = copies.groups.isEmpty();
    for (const QString &failed : copies.groups) {
        // Connect adds a prefix to a connector's name, and Spring a suffix to the groups of its retry topics.
        const bool isListed = std::ranges::contains(groups, failed, &ConsumerGroup::name);
        bool isFound = false;
        for (const ConsumerGroup &group : groups) {
            if (isListed ? group.name == failed : group.name.endsWith(failed)) {
                required.insert(group.name);
                isFound = true;
            }
        }
        const auto ownsIt = [&failed](const ConsumerGroup &group) { return failed.startsWith(group.name); };
        if (!isFound && copies.failedHere && std::ranges::none_of(groups, ownsIt))
            return std::unexpected(Verification{.reason = Reason::NoGroup, .queue = copies.queue, .group = failed});
        needsAll = needsAll || !isFound;
    }
    std::erase_if(groups, [&](const ConsumerGroup &group) { return !needsAll && !required.contains(group.name); });
    if (groups.empty())
        return std::unexpected(Verification{.reason = Reason::NoGroup, .queue = copies.queue});
    return groups;
}

Verification byOffsets(const DestinationCopies &copies, const ConsumerGroup &group)
{
    std::optional<qint64> ahead = group.lag == 0 && group.unreadPartitions > 0 ? std::nullopt : group.lag;
    if (copies.hasOffsets) {
        ahead = 0;
        for (const auto &[partition, offset] : copies.lastOffsets.asKeyValueRange())
            *ahead += std::max<qint64>(0, offset + 1 - group.committed.value(partition));
    }
    if (ahead == 0)
        return {.reason = Reason::None};
    return {.reason = group.members == 0 && ahead ? Reason::NoConsumer : Reason::Backlog,
            .queue = copies.queue,
            .group = group.name,
            .ahead = ahead};
}

Verification byLag(const DestinationCopies &copies, const ConsumerGroup &group, EpochMs now)
{
    // Some versions report an age of 0 when they do not know it.
    const bool hasAge = !group.lag || group.lagMs > 0;
    if (!copies.hasChangedPartition && (group.lag == 0 || (hasAge && isBeyond(copies, group.lagMs, now))))
        return {.reason = Reason::None};
    return {.reason = Reason::Backlog,
            .queue = copies.queue,
            .group = group.name,
            .ahead = group.lag > 0 ? group.lag : std::nullopt};
}

Verification byPartitions(const DestinationCopies &copies, const QString &group, const std::vector<PartitionLag> &lags,
                          EpochMs now, History &history)
{
    qint64 ahead = 0;
    qsizetype read = 0;
    for (const PartitionLag &each : lags) {
        if (!copies.partitions.contains(each.partition))
            continue;
        ++read;
        if (each.lag == 0 || (each.lagMs > 0 && isBeyond(copies, each.lagMs, now)))
            continue;
        const std::pair key(group, each.partition);
        if (each.consumed && !history.targets.contains(key))
            history.targets.insert(key, *each.consumed + each.lag);
        ahead
            += each.consumed ? std::clamp<qint64>(history.targets.value(key) - *each.consumed, 0, each.lag) : each.lag;
    }
    ahead += copies.partitions.size() - read; // each has at least one copy
    if (ahead == 0)
        return {.reason = Reason::None};
    return {.reason = Reason::Backlog, .queue = copies.queue, .group = group, .ahead = ahead};
}

bool hasCounts(const Queue &queue)
{
    return (queue.pending || queue.deadLetters) && (queue.inFlight || queue.consumers.value_or(0) == 0);
}

bool isIdle(const Queue &queue)
{
    return readyIn(queue) > 0 && queue.consumers.value_or(0) == 0 && queue.inFlight.value_or(0) == 0;
}

Verification byCounts(const DestinationCopies &copies, const Capabilities &can, const Sample &sample, History &history)
{
    const Queue &queue = sample.destination;
    const EpochMs age = sample.at - copies.lastSentAt;
    const EpochMs statisticsMs = can.statisticsSeconds * EpochMs(1000);
    const bool mayBeStale = age < can.depthLagSeconds * EpochMs(1000);
    if (age < statisticsMs || (!hasCounts(queue) && statisticsMs > 0 && mayBeStale))
        return {.reason = Reason::InFlight, .queue = copies.queue};
    if (!hasCounts(queue))
        return {.reason = Reason::NoCounts, .queue = copies.queue};

    const Retries retries = retriesOf(copies, sample);
    if (std::exchange(history.hadLongRetries, retries.hasLongDelays) && !retries.hasLongDelays)
        history = {}; // they have returned, and are part of the backlog now
    advance(history, queue, sample.at);

    const bool isEmpty = messagesIn(queue) == 0 && retries.busyQueue.isEmpty();
    history.emptySince = !isEmpty ? 0 : history.emptySince > 0 ? history.emptySince : sample.at;
    // The statistics of two queues are of different moments, so one sample can miss a message that moves between them.
    if (isEmpty && (sample.retryQueues.empty() || sample.at - history.emptySince >= statisticsMs))
        return {.reason = Reason::None, .isEstimated = statisticsMs == 0 && mayBeStale};
    if (isEmpty)
        return {.reason = Reason::InFlight, .queue = queue.name};
    if (history.ahead == 0)
        return awaitFailures(copies, can, sample, retries, history);
    Verification waiting{.reason = isIdle(queue) && !history.hasConsumed ? Reason::NoConsumer : Reason::Backlog,
                         .queue = queue.name,
                         .ahead = history.ahead};
    if (const qint64 consumed = history.backlog - history.ahead; consumed > 0 && !isIdle(queue))
        waiting.until = sample.at + (sample.at - history.measuredAt) * history.ahead / consumed;
    return waiting;
}

} // namespace dlo::consumerprogress
