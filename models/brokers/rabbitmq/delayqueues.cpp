// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/delayqueues.h"

#include <algorithm>

namespace dlo::rabbitmq::delayqueues {

namespace {

//! Shared queues with longer delays mostly hold scheduled messages, not retries.
constexpr EpochMs longestSharedDelay = 300'000;
constexpr int usualRounds = 3; //!< the fewest retries that are waited for
constexpr int mostRounds = 10;

bool isOpenEnded(const DelayQueueSample &queue)
{
    return !queue.delayMs || (queue.isShared && *queue.delayMs > longestSharedDelay);
}

//! So many other messages arrive that an arrival says nothing about the copies.
bool hasSteadyTraffic(const DelayQueueState &state, const DestinationCopies &copies)
{
    constexpr qint64 several = 3;
    return state.unrelatedArrivals >= several || std::min(state.arrivals, state.depth) >= copies.count + several
        || state.arrivals > copies.count * std::max(copies.retries, mostRounds);
}

} // namespace

QSet<QString> leadingTo(const QString &destination, const std::vector<QueueFacts> &queues, const Topology &topology)
{
    QMultiHash<QString, QString> sources;
    for (const QueueFacts &queue : queues) {
        const auto &exchange = queue.deadLetterExchange;
        const auto &key = queue.deadLetterRoutingKey;
        Route route{.unknown = true};
        if (exchange && (key || !exchange->isEmpty()) && queue.consumers.value_or(0) == 0)
            route = topology.possibleRoute(*exchange, key.value_or(QStringLiteral("#")));
        // A copy in a queue that leads nowhere has not been processed either.
        if (route.unknown || route.queues.isEmpty())
            route.queues += destination;
        for (const QString &target : std::as_const(route.queues))
            sources.insert(target, queue.name);
    }
    QSet<QString> found;
    for (QStringList pending = sources.values(destination); !pending.isEmpty();) {
        if (const QString name = pending.takeLast(); !found.contains(name)) {
            found.insert(name);
            pending += sources.values(name);
        }
    }
    return found;
}

void observe(DelayQueueStates &states, const ProgressSample &sample, Exposure exposure)
{
    // NServiceBus and Celery pass a message down through queues with ever shorter delays.
    EpochMs longestSuspected = 0;
    for (const DelayQueueSample &queue : sample.delayQueues) {
        if (states.value(queue.name).suspectedAt > 0)
            longestSuspected = std::max(longestSuspected, queue.delayMs.value_or(0));
    }
    const bool mayFailAgain = exposure.mayHaveReturned && std::ranges::any_of(states, &DelayQueueState::wasSuspected);
    for (const DelayQueueSample &queue : sample.delayQueues) {
        DelayQueueState &state = states[queue.name];
        const qint64 growth = std::max<qint64>(0, queue.depth - state.depth);
        const qint64 replaced = std::max<qint64>(0, queue.published.value_or(0) - state.published - growth);
        const bool mayBePassedDown = queue.delayMs && *queue.delayMs < longestSuspected;
        const bool isExposed = exposure.mayHaveFailed || mayBePassedDown;
        if (!isExposed && state.depth > 0)
            state.unrelatedArrivals += growth;
        state.depth = queue.depth;
        state.published += growth + replaced;
        state.arrivals += growth + replaced;
        if (growth + replaced > 0)
            state.arrivedAt = sample.at;

        const bool hidesArrivals = !queue.published && !queue.isShared;
        if ((isExposed && (growth + replaced > 0 || hidesArrivals)) || (exposure.mayBeCountedNow && replaced > 0)
            || exposure.mayBeRejected
            || (mayFailAgain && (hidesArrivals || sample.at - state.arrivedAt <= 2 * reportLagMs)))
            state.suspectedAt = sample.at;
        if (queue.depth == 0 || (queue.delayMs && sample.at > state.suspectedAt + *queue.delayMs + reportLagMs))
            state.suspectedAt = 0;
        state.wasSuspected = state.wasSuspected || state.suspectedAt > 0;
    }
    // Symfony's delay queues are deleted after use, and declared again.
    for (auto [name, state] : states.asKeyValueRange()) {
        if (!std::ranges::contains(sample.delayQueues, name, &DelayQueueSample::name) && state.wasSuspected)
            state = {.arrivals = state.arrivals, .wasSuspected = true};
    }
}

std::optional<ConsumerProgress> waitOf(const DelayQueueStates &states, const ProgressSample &sample,
                                       const DestinationCopies &copies, EpochMs leftAt)
{
    std::vector<DelayQueueSample> suspected = sample.delayQueues;
    std::erase_if(suspected, [&states](const auto &queue) { return !states.value(queue.name).wasSuspected; });
    const EpochMs longest = longestWait(suspected, copies);
    std::optional<ConsumerProgress> wait;
    for (const DelayQueueSample &queue : suspected) {
        const DelayQueueState state = states.value(queue.name);
        std::optional<EpochMs> limit;
        if (copies.retryTimeMs || (hasSteadyTraffic(state, copies) && (queue.isShared || queue.delayMs)))
            limit = leftAt + longest;
        else if (!isOpenEnded(queue)) // the copies alone may keep it filled
            limit
                = leftAt + std::max(longest, *queue.delayMs * (state.depth > copies.count ? usualRounds : mostRounds));
        if (state.suspectedAt == 0 || (limit && sample.at >= *limit))
            continue;
        if (limit && queue.delayMs)
            limit = std::min(*limit, state.suspectedAt + *queue.delayMs + reportLagMs);
        if (!wait || limit > wait->until)
            wait = {.status = ConsumerProgress::Status::InRetryQueue, .queue = queue.name, .until = limit};
    }
    return wait;
}

EpochMs longestWait(const std::vector<DelayQueueSample> &queues, const DestinationCopies &copies)
{
    constexpr EpochMs year = EpochMs(365) * 86'400'000;
    EpochMs own = 0;
    EpochMs shared = 0;
    for (const DelayQueueSample &queue : queues) {
        if (!isOpenEnded(queue))
            (queue.isShared ? shared : own) += std::min(*queue.delayMs, year);
    }
    const int rounds = copies.retryTimeMs ? 1 : std::clamp(copies.retries, usualRounds, 1000);
    const EpochMs unknown = std::ranges::any_of(queues, isOpenEnded) ? assumedRetryTimeMs : 0;
    return std::max(own * rounds + std::min(shared * rounds, longestSharedDelay),
                    queues.empty() ? 0 : copies.retryTimeMs.value_or(unknown));
}

} // namespace dlo::rabbitmq::delayqueues
