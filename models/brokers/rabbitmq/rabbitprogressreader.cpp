// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbitprogressreader.h"

#include "brokers/rabbitmq/delayqueues.h"
#include "brokers/rabbitmq/progressforecast.h"
#include "brokers/rabbitmq/progressrule.h"
#include "brokers/rabbitmq/rabbitcatalogue.h"

#include <algorithm>

namespace dlo::rabbitmq {

RabbitProgressReader::RabbitProgressReader(Broker *broker, std::shared_ptr<RabbitConnection> rabbit)
    : m_broker(broker)
    , m_rabbit(std::move(rabbit))
{ }

QCoro::Task<QJsonObject> RabbitProgressReader::baseline(DestinationCopies planned, EpochMs /*now*/)
{
    const auto catalogue = m_rabbit->catalogue();
    if (catalogue->lastQueues().empty())
        co_await catalogue->cachedQueue(planned.queue);
    auto listing = factsOf(failurequeues::Listing{catalogue->lastQueues()}.retryQueuesOf(planned.queue));
    auto sample = co_await readDestination(planned.queue);
    const auto facts = co_await listing;
    if (!sample || !sample->unacknowledged || !facts)
        co_return {};
    auto delayQueues = co_await readDelayQueues(planned.queue, *facts);
    if (!delayQueues)
        co_return {};
    for (size_t i = 0; i < facts->size(); ++i) {
        // What the statistics do not show yet will be counted after the send.
        DelayQueueSample &queue = (*delayQueues)[i];
        const qint64 unreported = std::max<qint64>(0, queue.depth - (*facts)[i].messages().value_or(0));
        queue.published = queue.published ? *queue.published + unreported : queue.depth;
        sample->delayQueues.push_back(queue);
    }
    co_return ProgressBaseline::of(*sample).toJson();
}

QCoro::Task<Result<void>> RabbitProgressReader::read(QSet<failurequeues::Route> routes)
{
    m_facts.reset();
    m_samples.clear();
    auto listing = co_await failurequeues::list(m_broker, std::move(routes));
    co_return std::move(listing).transform([this](auto all) { m_listing = std::move(all); });
}

QCoro::Task<Result<ConsumerProgress>> RabbitProgressReader::progressOf(const DestinationCopies *copies,
                                                                       ProgressHistory *history, EpochMs now)
{
    auto sample = co_await sampleOf(copies->queue);
    if (!sample)
        co_return fail(sample.error());
    sample->at = now;
    ProgressState state = ProgressState::fromJson(history->samples);
    const ConsumerProgress progress
        = judgeProgress(*copies, ProgressBaseline::fromJson(history->baseline), *sample, state);
    history->samples = state.toJson();
    co_return progress;
}

QCoro::Task<Result<ProgressForecast>> RabbitProgressReader::forecast(const DestinationCopies *planned)
{
    const auto sample = co_await sampleOf(planned->queue);
    co_return sample.transform(std::bind_front(forecastProgress, std::cref(*planned)));
}

QCoro::Task<Result<ConsumerBacklog>> RabbitProgressReader::backlog(const DestinationCopies *copies)
{
    using enum ConsumerProgress::Status;
    if (m_listing.queues.empty()) // without the list, only its delay queues are missed
        std::ignore = co_await read(copies->routes());
    m_samples.remove(copies->queue);
    const auto sample = co_await sampleOf(copies->queue);
    if (!sample)
        co_return fail(sample.error());
    if (sample->type == QueueType::Stream || !sample->unacknowledged)
        co_return ConsumerBacklog{.status = sample->unacknowledged ? NoConsumptionCounts : NoCounts};
    ConsumerBacklog found{.status = sample->hasConsumer ? Passed : NoConsumer,
                          .messages = sample->depth(),
                          .lagMs = sample->depthLagMs()};
    // The counters are late and omit rejections, so they only help where a backlog hides the copies.
    constexpr qint64 hidingBacklog = 100;
    if (sample->counters && sample->ready >= hidingBacklog)
        found.consumed = sample->counters->acknowledged + sample->counters->autoAcknowledged;
    for (const DelayQueueSample &queue : sample->delayQueues) {
        if (queue.isShared)
            continue;
        found.messages += queue.depth;
        found.retryTimeMs += queue.delayMs.value_or(0);
    }
    co_return found;
}

QCoro::Task<Result<ProgressSample>> RabbitProgressReader::sampleOf(QString queue)
{
    if (m_samples.contains(queue))
        co_return m_samples.value(queue);
    auto sample = co_await readDestination(queue);
    if (!sample && sample.error().kind == ErrorKind::NotFound)
        co_return ProgressSample();
    if (!sample || !sample->unacknowledged)
        co_return sample;
    if (!sample->counters) {
        const auto overview = co_await m_rabbit->management->overview();
        if (!overview)
            co_return fail(overview.error());
        if (overview->countsMessages)
            sample->counters = MessageCounters();
    }
    auto facts = co_await factsOf(m_listing.retryQueuesOf(queue));
    if (!facts)
        co_return fail(facts.error());
    const auto leading = delayqueues::leadingTo(queue, *facts, m_rabbit->catalogue()->lastTopology());
    std::erase_if(*facts, [&leading](const QueueFacts &each) { return !leading.contains(each.name); });
    const auto delayQueues = co_await readDelayQueues(queue, *facts);
    if (!delayQueues)
        co_return fail(delayQueues.error());
    std::ranges::copy(*delayQueues, std::back_inserter(sample->delayQueues));
    const Queue listed = m_listing.queue(queue);
    sample->rejectsIntoDelayQueue = !listed.deadLetterRoute.isEmpty() && !listed.policy;
    m_samples.insert(queue, *sample);
    co_return sample;
}

QCoro::Task<Result<ProgressSample>> RabbitProgressReader::readDestination(QString queue)
{
    auto declaring = m_rabbit->counts(queue);
    if (!m_rabbit->hasManagement()) {
        co_return (co_await declaring).transform([](const QueueCounts &counts) {
            return ProgressSample{.ready = counts.ready, .hasConsumer = counts.consumers > 0};
        });
    }
    auto measuring = m_rabbit->management->currentDepth(queue);
    const auto facts = co_await m_rabbit->management->queue(queue);
    const auto current = co_await measuring;
    const auto declared = co_await declaring; // this user may lack the permission
    if (!facts || !current)
        co_return fail(facts ? current.error() : facts.error());
    const bool dropsHead = (facts->maxLength || facts->maxLengthBytes) && facts->overflow == Overflow::DropHead;
    ProgressSample sample{.type = facts->type,
                          .ready = current->ready.value_or(0),
                          .unacknowledged = current->unacknowledged,
                          .reportedReady = facts->ready.value_or(0),
                          .hasConsumer = facts->isPolled || (declared ? declared->consumers > 0 : facts->consumers > 0),
                          .counters = facts->counters,
                          .hasPriorities = facts->hasPriorities,
                          .discards = (facts->messageTtl || dropsHead) && !facts->deadLetterExchange};
    if (declared && sample.depthLagMs() > 0)
        sample.ready = std::max<qint64>(sample.ready, declared->ready);
    if (facts->delayed > 0)
        sample.delayQueues.push_back({.name = queue, .depth = facts->delayed});
    co_return sample;
}

QCoro::Task<Result<std::vector<QueueFacts>>> RabbitProgressReader::factsOf(std::vector<Queue> queues)
{
    if (queues.empty())
        co_return {};
    if (!m_facts)
        m_facts = co_await m_rabbit->management->queues();
    co_return m_facts->transform([&queues](std::vector<QueueFacts> all) {
        std::erase_if(all, [&](const QueueFacts &each) {
            return each.type == QueueType::Stream || !std::ranges::contains(queues, each.name, &Queue::name);
        });
        return all;
    });
}

//! In the order of \a queues.
QCoro::Task<Result<std::vector<DelayQueueSample>>> RabbitProgressReader::readDelayQueues(QString destination,
                                                                                         std::vector<QueueFacts> queues)
{
    std::vector<DelayQueueSample> samples;
    for (const QueueFacts &queue : queues) {
        const auto depth = co_await depthOf(queue);
        if (!depth && depth.error().kind != ErrorKind::NotFound)
            co_return fail(depth.error());
        // Celery's shared queues have a TTL, and the name of its default queue in theirs.
        const bool isOwn = m_listing.queue(queue.name).retriesTo == QStringList(destination)
            || (queue.name.contains(destination) && !queue.messageTtl);
        samples.push_back(
            {.name = queue.name,
             .depth = depth.value_or(0),
             .published = queue.counters.transform([](const MessageCounters &all) { return all.published; }),
             .delayMs = queue.messageTtl.transform([](auto ttl) { return EpochMs(ttl.count()); }),
             .isShared = !isOwn});
    }
    co_return samples;
}

QCoro::Task<Result<qint64>> RabbitProgressReader::depthOf(QueueFacts queue)
{
    if (queue.type == QueueType::Quorum) { // only a declare is current there, but it leaves out what consumers hold
        const auto declared = co_await m_rabbit->counts(queue.name);
        if (declared && declared->consumers == 0)
            co_return declared->ready;
    }
    const auto current = co_await m_rabbit->management->currentDepth(queue.name);
    co_return current.transform([](const QueueFacts &facts) { return facts.messages().value_or(0); });
}

} // namespace dlo::rabbitmq
