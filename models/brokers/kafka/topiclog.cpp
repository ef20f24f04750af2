// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/topiclog.h"

#include "brokers/kafka/kafkaconnection.h"
#include "brokers/kafka/kafkaledger.h"
#include "brokers/kafka/inbatches.h"

#include <functional>

namespace dlo::kafka {

namespace {

QCoro::Task<std::vector<Result<TopicLog>>> describeLogs(std::shared_ptr<KafkaConnection> connection, QStringList names,
                                                        Freshness ofConfigs)
{
    auto configuring = inBatches<Result<TopicConfig>>(
        names, [connection, ofConfigs](const QString &name) { return connection->config(name, ofConfigs); });
    Result<std::vector<TopicInfo>> topics;
    if (names.size() == 1) // this also refreshes the cache
        topics = (co_await connection->topic(names.front(), Freshness::Fresh)).transform([](const TopicInfo &one) {
            return std::vector{one};
        });
    else if (!names.isEmpty())
        topics = co_await connection->transport->describe(names);
    const auto configs = co_await configuring;
    std::vector<Result<TopicLog>> logs;
    for (size_t at = 0; at < configs.size(); ++at) {
        if (const auto error = topics ? (*topics)[at].error : topics.error())
            logs.emplace_back(fail(*error));
        else
            logs.emplace_back(TopicLog{(*topics)[at].topic, configs[at].value_or(TopicConfig())});
    }
    co_return logs;
}

QCoro::Task<Result<TopicLog>> withOffsets(std::shared_ptr<KafkaConnection> connection, TopicLog log,
                                          std::vector<OffsetRange> partitions)
{
    if (const auto followed = co_await connection->witness->follow(log.topic, partitions); !followed)
        co_return fail(followed.error());
    log.era = connection->witness->era(log.topic);
    connection->census[log.topic.name].follow(log.era, partitions);
    auto marks = co_await connection->ledger->marks(log.topic, partitions);
    if (!marks)
        co_return fail(marks.error());
    log.partitions = std::move(partitions);
    log.marks = *std::move(marks);
    co_return log;
}

QCoro::Task<Result<TopicLog>> addOffsets(std::shared_ptr<KafkaConnection> connection, Result<TopicLog> described)
{
    if (!described)
        co_return described;
    auto partitions = co_await connection->transport->offsets(described->topic.name);
    if (!partitions)
        co_return fail(partitions.error());
    co_return co_await withOffsets(connection, *std::move(described), *std::move(partitions));
}

} // namespace

QCoro::Task<std::vector<Result<TopicLog>>> openLogs(std::shared_ptr<KafkaConnection> connection, QStringList names,
                                                    Freshness ofConfigs)
{
    // In two steps, so that the offsets of all are asked for together.
    auto logs = co_await describeLogs(connection, std::move(names), ofConfigs);
    co_return co_await inBatches<Result<TopicLog>>(std::move(logs), std::bind_front(&addOffsets, connection));
}

QCoro::Task<Result<TopicLog>> countUnstable(std::shared_ptr<KafkaConnection> connection, Result<TopicLog> log)
{
    if (!log)
        co_return log;
    const auto written = co_await connection->transport->highWatermarks(log->topic.name);
    if (!written)
        co_return fail(written.error());
    if (offsetsBehind(log->partitions, *written) == 0)
        co_return log;
    // They may simply have arrived between the two requests.
    const auto stable = co_await connection->transport->offsets(log->topic.name);
    if (!stable)
        co_return fail(stable.error());
    log->unstable = offsetsBehind(*stable, *written);
    co_return log;
}

QCoro::Task<Result<TopicLog>> awaitTransactions(std::shared_ptr<KafkaConnection> connection,
                                                std::chrono::milliseconds limit, Result<TopicLog> log)
{
    if (!log)
        co_return log;
    const auto written = co_await connection->transport->highWatermarks(log->topic.name);
    if (!written)
        co_return fail(written.error());
    if (offsetsBehind(log->partitions, *written) == 0)
        co_return log;
    const auto stable = co_await connection->transactions.until(log->topic.name, *written, limit);
    if (!stable)
        co_return fail(stable.error());
    log->unstable = offsetsBehind(*stable, *written);
    co_return co_await withOffsets(connection, *std::move(log), *stable);
}

QCoro::Task<Result<void>> confirmTopic(std::shared_ptr<KafkaConnection> connection, TopicRef topic)
{
    const auto info = co_await connection->topic(topic.name, Freshness::Fresh);
    if (!info)
        co_return fail(info.error());
    if (info->topic.id != topic.id)
        co_return fail({.kind = ErrorKind::Conflict, .code = errors::recreatedInRead, .serverText = topic.name});
    co_return {};
}

} // namespace dlo::kafka
