// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkafailurefinder.h"

#include "base/core/job.h"
#include "brokers/kafka/kafkagroups.h"
#include "brokers/kafka/kafkaletter.h"
#include "brokers/kafka/topiclog.h"
#include "base/core/errorcode.h"

#include <QDeadlineTimer>

#include <algorithm>
#include <numeric>

namespace dlo::kafka {

namespace {

bool isBehindTransaction(const Result<void> &read)
{
    return !read && read.error().code == ErrorCode::NotSeen;
}

//! A user need not have access to other services' topics, and their transactions may be long.
Result<void> withoutUsualErrors(const Result<void> &read, FailureFinder::Place place)
{
    if (read || place == FailureFinder::Place::OwnDlq)
        return read;
    const ErrorKind kind = read.error().kind;
    return kind == ErrorKind::Forbidden || kind == ErrorKind::NotFound || isBehindTransaction(read) ? Result<void>()
                                                                                                    : read;
}

} // namespace

KafkaFailureFinder::KafkaFailureFinder(Broker &client, std::shared_ptr<KafkaConnection> kafka)
    : FailureFinder(client)
    , m_kafka(std::move(kafka))
{ }

QCoro::Task<Result<void>> KafkaFailureFinder::load(QSet<failurequeues::Route> routes)
{
    auto loaded = co_await FailureFinder::load(std::move(routes));
    const auto mayBeLive
        = [](const Queue &topic) { return !topic.isDeadLetterQueue() && failurequeues::isCandidate(topic); };
    if (!loaded || std::ranges::none_of(listing().queues, mayBeLive))
        co_return loaded;
    Result<std::vector<GroupInfo>> groups;
    if (auto recent = m_kafka->recentGroups())
        groups = *std::move(recent);
    else
        groups = co_await visibleGroups(m_kafka);
    if (!groups)
        co_return fail(groups.error());
    for (const GroupInfo &group : *groups) {
        for (const GroupOffset &offset : group.offsets)
            m_consumedTopics.insert(offset.topic);
    }
    co_return {};
}

QStringList KafkaFailureFinder::dlqsOf(const DestinationCopies &copies, bool takesAnyOrigin) const
{
    QStringList dlqs = FailureFinder::dlqsOf(copies, takesAnyOrigin);
    for (const Queue &topic : listing().queues) {
        if (topic.retriesTo.contains(copies.queue) && !dlqs.contains(topic.name))
            dlqs += topic.name;
    }
    return dlqs;
}

FailureFinder::Targets KafkaFailureFinder::targetsOf(const DestinationCopies &copies, const Search &search) const
{
    Targets targets;
    const EpochMs since = search.sentAt - clock().uncertainty();
    // The writer of a record chooses its timestamp, so a DLQ is read whole until the redrive has held.
    for (const QString &dlq : dlqsOf(copies, search.takesAnyOrigin))
        targets.try_emplace(dlq, Place::OwnDlq, search.hasHeld ? std::optional(since) : std::nullopt);
    if (search.hasHeld)
        return targets;
    for (const Queue &topic : listing().queues) {
        if (const auto target = otherTarget(topic, copies.queue, search))
            targets.try_emplace(topic.name, *target);
    }
    return targets;
}

//! New records are cheap to read, so a canary also searches other services' topics and its own destination.
std::optional<FailureFinder::Target> KafkaFailureFinder::otherTarget(const Queue &topic, const QString &destination,
                                                                     const Search &search) const
{
    const bool isCanary = search.baselineAt.has_value();
    if (isCanary && topic.name == destination)
        return Target{.place = Place::Destination,
                      .since = search.sentAt - clock().uncertainty(),
                      .firstOffsets = search.baselineOffsets.value(destination)};
    if (listing().markedLive.contains(topic.name))
        return std::nullopt;
    const bool mayServe = listing().mayServe(topic, destination);
    if (topic.isDeadLetterQueue()) {
        const bool mayHaveCopies = isCanary ? topic.deadLetters != search.baselineDepths.value(topic.name) : mayServe;
        return mayHaveCopies ? std::optional(Target{Place::OtherDlq}) : std::nullopt;
    }
    if (mayServe && !m_consumedTopics.contains(topic.name))
        return Target{Place::OtherDlq};
    if (isCanary ? failurequeues::isCandidate(topic) : mayServe)
        return Target{Place::Candidate, search.sentAt - clock().uncertainty()};
    return std::nullopt;
}

QCoro::Task<Result<bool>> KafkaFailureFinder::becomesReadable(QString topic)
{
    const auto written = co_await m_kafka->transport->highWatermarks(topic);
    if (!written)
        co_return fail(written.error());
    const auto stable = co_await m_kafka->transactions.until(topic, *written, m_kafka->transactions.verificationLimit);
    co_return stable.transform([&written](const auto &ranges) { return offsetsBehind(ranges, *written) == 0; });
}

QCoro::Task<FailureFinder::Offsets> KafkaFailureFinder::endOffsets(QString queue)
{
    co_return (co_await m_kafka->transport->highWatermarks(std::move(queue))).value_or(Offsets());
}

QCoro::Task<Result<FailureFinder::Level>> KafkaFailureFinder::levelOf(QString dlq)
{
    co_return (co_await m_kafka->transport->highWatermarks(std::move(dlq))).transform([](const Offsets &ends) {
        return Level{std::reduce(ends.begin(), ends.end()), ends};
    });
}

QCoro::Task<Result<void>> KafkaFailureFinder::readFrom(QString topic, Offsets firsts, Visit visit)
{
    constexpr qsizetype stepRecords = 2000;
    constexpr qsizetype stepBytes = 4 << 20;
    auto logs = co_await openLogs(m_kafka, QStringList(topic), Freshness::Cached);
    auto log = co_await awaitTransactions(m_kafka, m_kafka->transactions.listLimit, std::move(logs.front()));
    if (!log)
        co_return fail(log.error());
    for (size_t i = 0; i < std::min(firsts.size(), log->partitions.size()); ++i)
        log->partitions[i].begin = std::max(log->partitions[i].begin, firsts[i]);
    std::erase_if(log->partitions, [](const OffsetRange &range) { return range.begin >= range.end; });
    if (log->partitions.empty())
        co_return {};
    const LetterContext context{.topic = log->topic, .rules = m_kafka->failureRules()};
    const auto fetch = m_kafka->transport->fetch(topic, log->partitions);
    for (const QDeadlineTimer limit(std::chrono::minutes(5)); !limit.hasExpired();) {
        auto step = co_await fetch->next(stepRecords, stepBytes);
        if (!step)
            co_return fail(step.error());
        co_await onWorker([&] {
            for (Record &record : step->records)
                visit(toLetter(std::move(record), context));
        });
        if (step->atEnd)
            co_return {};
    }
    co_return fail({.kind = ErrorKind::Timeout, .code = ErrorCode::ListTooLong});
}

QCoro::Task<Result<void>> KafkaFailureFinder::read(QString queue, Target target, Visit visit)
{
    if (!target.firstOffsets.empty())
        co_return withoutUsualErrors(co_await readFrom(queue, target.firstOffsets, std::move(visit)), target.place);
    Result<bool> isReadable = false;
    if (target.place == Place::OwnDlq)
        isReadable = co_await becomesReadable(queue);
    if (!isReadable)
        co_return fail(isReadable.error());
    const auto visited = co_await FailureFinder::read(queue, target, std::move(visit));
    if (*isReadable && isBehindTransaction(visited)) // it hides only records that are newer than this check
        co_return {};
    co_return withoutUsualErrors(visited, target.place);
}

QCoro::Task<Result<void>> KafkaFailureFinder::completeRead(QString queue, Target target, Visit visit,
                                                           Result<void> listed)
{
    if (isBehindTransaction(listed))
        co_return co_await read(queue, target, std::move(visit));
    if (listed) // a colleague may have handled a repeat failure
        listed
            = co_await failurequeues::visitQueue(broker(), queue, std::move(visit), target.since, StateFilter::Handled);
    co_return withoutUsualErrors(listed, target.place);
}

} // namespace dlo::kafka
