// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "verification/progressreader.h"

#include <QDateTime>

namespace dlo {

ProgressReader::ProgressReader(QPointer<Broker> broker, QSet<failurequeues::Route> routes)
    : m_broker(std::move(broker))
    , m_routes(std::move(routes))
{ }

QCoro::Task<Result<void>> ProgressReader::read()
{
    if (!m_broker)
        co_return fail(closedError());
    m_can = m_broker->info().capabilities;
    m_readAt = QDateTime::currentMSecsSinceEpoch();
    if (m_can.numbersPartitions || !m_can.deadLetterQueues) {
        auto groups = co_await m_broker->groups();
        co_return std::move(groups).transform([this](auto all) { m_groups = std::move(all); });
    }
    auto listing = co_await failurequeues::list(m_broker, m_routes);
    co_return std::move(listing).transform([this](auto all) { m_listing = std::move(all); });
}

QCoro::Task<Verification> ProgressReader::progressOf(const DestinationCopies *copies,
                                                     consumerprogress::History *history)
{
    if (m_listing) {
        const consumerprogress::Sample sample{m_listing->queue(copies->queue), m_listing->retryQueuesOf(copies->queue),
                                              m_readAt};
        co_return consumerprogress::byCounts(*copies, m_can, sample, *history);
    }
    const auto groups = consumerprogress::requiredGroups(*copies, m_groups);
    if (!groups)
        co_return groups.error();
    Verification slowest{.reason = Verification::Reason::None};
    for (const ConsumerGroup &group : *groups)
        slowest.combine(co_await progressOfGroup(copies, group, history));
    co_return slowest;
}

QCoro::Task<Verification> ProgressReader::progressOfGroup(const DestinationCopies *copies, ConsumerGroup group,
                                                          consumerprogress::History *history)
{
    if (m_can.numbersPartitions)
        co_return consumerprogress::byOffsets(*copies, group);
    const Verification overall = consumerprogress::byLag(*copies, group, m_readAt);
    if (overall.reason == Verification::Reason::None || !m_broker)
        co_return overall;
    const std::pair key(group.queue, group.name);
    if (!m_lags.contains(key))
        m_lags.insert(key, co_await m_broker->partitionLags(group.queue, group.name));
    const auto &lags = m_lags[key];
    co_return lags && !copies->partitions.isEmpty()
        ? consumerprogress::byPartitions(*copies, group.name, *lags, m_readAt, *history)
        : overall;
}

Verification ProgressReader::obstacleFor(const DestinationCopies &copies) const
{
    using enum Verification::Reason;
    if (m_listing) {
        const Queue queue = m_listing->queue(copies.queue);
        if (!consumerprogress::hasCounts(queue))
            return {.reason = NoCounts, .queue = copies.queue};
        return {.reason = queue.consumers == 0 ? NoConsumer : None, .queue = copies.queue};
    }
    const auto groups = consumerprogress::requiredGroups(copies, m_groups);
    if (!groups)
        return groups.error();
    const auto stopped = std::ranges::find_if(*groups, [](const ConsumerGroup &group) { return group.members == 0; });
    if (stopped == groups->end() || !m_can.numbersPartitions)
        return {.reason = None};
    return {.reason = NoConsumer, .queue = copies.queue, .group = stopped->name};
}

} // namespace dlo
