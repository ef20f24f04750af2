// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/topiclog.h"

#include "brokers/kafka/kafkaconnection.h"
#include "brokers/kafka/kafkaledger.h"
#include "brokers/kafka/inbatches.h"

#include <functional>

namespace dlo::kafka {

namespace {

QCoro::Task<Result<TopicLog>> openLog(std::shared_ptr<KafkaConnection> connection, QString name)
{
    const auto info = co_await connection->topic(name, Freshness::Fresh);
    if (!info)
        co_return fail(info.error());
    auto config = co_await connection->config(name);
    auto partitions = co_await connection->transport->offsets(name);
    if (!partitions)
        co_return fail(partitions.error());
    connection->census[name].follow(info->topic.id, *partitions);
    auto marks = co_await connection->ledger->marks(info->topic, *partitions);
    if (!marks)
        co_return fail(marks.error());
    co_return TopicLog{info->topic, std::move(config).value_or(TopicConfig()), *std::move(partitions),
                       *std::move(marks)};
}

} // namespace

QCoro::Task<std::vector<Result<TopicLog>>> openLogs(std::shared_ptr<KafkaConnection> connection, QStringList names)
{
    return inBatches<Result<TopicLog>>(std::move(names), std::bind_front(&openLog, std::move(connection)));
}

QCoro::Task<Result<qint64>> countUnstable(std::shared_ptr<KafkaConnection> connection, TopicLog log)
{
    const auto written = co_await connection->transport->highWatermarks(log.topic.name);
    if (!written)
        co_return fail(written.error());
    const auto behind = [&written](const std::vector<OffsetRange> &stable) {
        qint64 count = 0;
        for (size_t at = 0; at < std::min(stable.size(), written->size()); ++at)
            count += std::max<qint64>((*written)[at] - stable[at].end, 0);
        return count;
    };
    if (behind(log.partitions) == 0)
        co_return 0;
    // They may simply have arrived between the two requests.
    const auto stable = co_await connection->transport->offsets(log.topic.name);
    if (!stable)
        co_return fail(stable.error());
    co_return behind(*stable);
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
