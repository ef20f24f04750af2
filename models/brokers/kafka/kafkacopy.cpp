// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkacopy.h"

#include "brokers/adaptererrors.h"
#include "brokers/kafka/kafkaletter.h"
#include <zstd.h>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

namespace {

constexpr qint64 batchHeader = 61;

void replaceHeader(Record &record, QLatin1StringView name, const QByteArray &value)
{
    std::erase_if(record.headers,
                  [name](const RecordHeader &header) { return QLatin1StringView(header.name) == name; });
    if (!value.isEmpty())
        record.headers.push_back({QByteArray(name.data(), name.size()), value});
}

//! A zigzag varint of the length, then the bytes.
qint64 fieldSize(qint64 length)
{
    qint64 size = length + 1;
    for (qint64 rest = length >> 6; rest > 0; rest >>= 7)
        ++size;
    return size;
}

//! With the better of the codecs that the sender tries. Exact within a few bytes.
qint64 compressedSizeOf(const Record &record)
{
    QByteArray bytes = record.key.value_or(QByteArray()) + record.value.value_or(QByteArray());
    for (const RecordHeader &header : record.headers)
        bytes += header.name + header.value.value_or(QByteArray());
    const qint64 framing = batchSizeOf(record) - bytes.size();
    QByteArray out(qsizetype(ZSTD_compressBound(std::size_t(bytes.size()))), Qt::Uninitialized);
    const std::size_t zstd = ZSTD_compress(out.data(), std::size_t(out.size()), bytes.constData(),
                                           std::size_t(bytes.size()), compressionLevel);
    return framing + qint64(std::min(zstd, std::size_t(qCompress(bytes, compressionLevel).size())));
}

} // namespace

qint64 batchSizeOf(const Record &record)
{
    constexpr qint64 attributesAndDeltas = 3;
    const auto field = [](const std::optional<QByteArray> &bytes) { return fieldSize(bytes ? bytes->size() : 0); };
    const qint64 headers = std::ssize(record.headers);
    qint64 size = attributesAndDeltas + field(record.key) + field(record.value) + fieldSize(headers) - headers;
    for (const RecordHeader &header : record.headers)
        size += fieldSize(header.name.size()) + field(header.value);
    return batchHeader + fieldSize(size);
}

qint64 sizeLimitOf(const TopicConfig &config)
{
    return config.value(u"max.message.bytes"_s).toLongLong();
}

QString copyId(const QString &topic, int partition, qint64 offset)
{
    return topic + u'@' + QString::number(partition) + u':' + QString::number(offset);
}

bool isCompacted(const TopicConfig &config)
{
    return config.value(u"cleanup.policy"_s).contains("compact"_L1);
}

QCoro::Task<Result<TopicInfo>> findDestination(std::shared_ptr<KafkaConnection> kafka, Destination to)
{
    auto topic = co_await kafka->topic(to.queue);
    if (!topic && topic.error().kind == ErrorKind::NotFound)
        co_return fail({.kind = ErrorKind::NotFound, .code = senderror::noTopic, .serverText = to.queue});
    if (!topic)
        co_return topic;
    if (topic->isInternal)
        co_return fail(adapter::rejected(senderror::internal, to.queue));
    const int partition = to.partition.toInt();
    if (!to.partition.isEmpty()
        && (to.partition != QString::number(partition) || partition < 0 || partition >= topic->partitions))
        co_return fail(adapter::rejected(senderror::noPartition, to.queue));
    co_return topic;
}

Result<Record> redriveCopy(const PushItem &item, EpochMs now)
{
    auto record = toRecord(item.payload, item.headers);
    if (!record)
        return record;
    record->partition = item.to.partition.isEmpty() ? -1 : item.to.partition.toInt();
    if (!item.isRestore)
        replaceHeader(*record, redriveCountHeader, QByteArray::number(redriveCount(item.headers) + 1));
    replaceHeader(*record, redriveIdHeader, item.transactionId.toUtf8());
    replaceHeader(*record, redrivenFromHeader, item.redrivenFrom.toUtf8());
    replaceHeader(*record, redrivenAtHeader, item.transactionId.isEmpty() ? QByteArray() : QByteArray::number(now));
    return record;
}

bool hasExpiredTimestamp(const Record &record, const TopicConfig &config, EpochMs now)
{
    const auto retention = retentionMs(config);
    return record.timestamp && retention && !usesAppendTime(config) && now - *record.timestamp >= *retention;
}

bool needsCompression(const Record &record, const TopicConfig &config)
{
    return sizeLimitOf(config) > 0 && batchSizeOf(record) > sizeLimitOf(config);
}

Result<void> checkCopy(const Record &record, const QString &topic, const TopicConfig &config)
{
    if (!record.key && isCompacted(config))
        return fail(adapter::rejected(senderror::needsKey, topic));
    if (needsCompression(record, config)
        && (config.value(u"compression.type"_s) == "uncompressed"_L1 || compressedSizeOf(record) > sizeLimitOf(config)))
        return fail(adapter::rejected(senderror::tooLarge, topic));
    return {};
}

} // namespace dlo::kafka
