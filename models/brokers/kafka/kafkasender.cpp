// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkasender.h"

#include "brokers/kafka/kafkacopy.h"
#include "brokers/kafka/kafkaletter.h"
#include "brokers/kafka/transporterrors.h"

#include <QDateTime>

namespace dlo::kafka {

QCoro::Task<Result<PushReceipt>> sendRecord(std::shared_ptr<KafkaConnection> kafka, PushItem item)
{
    // The producer would wait for a missing topic until it times out. The rest is left to the broker.
    auto record = redriveCopy(item, QDateTime::currentMSecsSinceEpoch());
    if (!record)
        co_return fail(record.error());
    const QString &topic = item.to.queue;
    ProduceOrder &order = kafka->produceOrder;
    record->withdrawal = item.withdrawal;
    const auto outage = order.outage();
    const auto noteFailure = [&outage](Error error) {
        error.mayHaveHappened = false; // for the sends that still wait
        if (isLinkError(error) || isIdentityError(error))
            *outage = std::move(error);
    };
    const auto obstacle = [&] { return item.withdrawal.stop_requested() ? std::optional(withdrawnError()) : *outage; };
    if (const auto error = obstacle())
        co_return fail(*error);
    // The turn is taken before the first wait, because the lookup of a later record may end sooner.
    auto finding = findDestination(kafka, item.to);
    co_await Turns::enter(order.turns);
    const auto found = co_await finding;
    if (!found) {
        noteFailure(found.error());
        if (found.error().kind == ErrorKind::Rejected) // the user may add partitions and retry at once
            kafka->forget(topic);
        Turns::leave(order.turns);
        co_return fail(found.error());
    }
    if (const auto &key = record->key; key && record->partition < 0 && !obstacle()) {
        const auto fit = co_await kafka->keyPlacement(*found);
        if (!fit) {
            noteFailure(fit.error());
            Turns::leave(order.turns);
            co_return fail(fit.error());
        }
        record->partition = partitionOfKey(fit->partitioner, *key, found->partitions);
    }
    Result<TopicConfig> described;
    if (!obstacle())
        described = co_await kafka->config(topic);
    if (!described)
        noteFailure(described.error());
    const TopicConfig config = described.value_or(TopicConfig());
    if (hasExpiredTimestamp(*record, config, QDateTime::currentMSecsSinceEpoch()))
        record->timestamp.reset();
    constexpr qint64 defaultLimit = 16'384; // the Java producer's batch size, which any usable topic accepts
    const qint64 limit = sizeLimitOf(config) > 0 ? sizeLimitOf(config) : defaultLimit;
    const qint64 bytes = !record->key && isCompacted(config) ? limit : batchSizeOf(*record); // it would fail its batch
    const quint64 number = co_await order.admit(bytes, limit);
    if (const auto error = obstacle()) {
        order.release(bytes);
        Turns::leave(order.turns);
        co_return fail(*error);
    }
    // Every client can read gzip, so zstd comes last.
    Result<Produced> produced;
    for (const Compression compression : {Compression::None, Compression::Gzip, Compression::Zstd}) {
        record->compression = compression;
        auto producing = kafka->transport->produce(topic, *record);
        if (compression == Compression::None)
            Turns::leave(order.turns);
        produced = co_await producing;
        if (produced || produced.error().code != errors::recordTooLarge || produced.error().mayHaveHappened)
            break;
    }
    const bool isInOrder = !produced || order.noteStored(topic, produced->partition, number);
    if (!produced)
        noteFailure(produced.error());
    order.release(bytes);
    if (!produced) {
        kafka->forget(topic);
        co_return fail(produced.error());
    }
    co_return PushReceipt{.transactionId = item.transactionId,
                          .messageId
                          = produced->offset < 0 ? QString() : copyId(topic, produced->partition, produced->offset),
                          .to = {topic, QString::number(produced->partition)},
                          .wasOvertaken = !isInOrder};
}

CopyRules pushedCopyRules(bool keepsTimestamps)
{
    CopyRules rules{.isFindable = true, .keepsOrder = true, .perRequest = 100, .foreignHeaderType = rowtype::bytes};
    rules.setForNewMessage();
    rules.set(Trait::TransactionId, Fate::New, FateReason::RedriveId);
    rules.set(Trait::Headers, Fate::Changed, FateReason::RedriveHeaders);
    rules.set(Trait::TraceId, Fate::Kept, FateReason::BytesKept);
    rules.set(Trait::Producer, Fate::Kept, FateReason::BytesKept);
    if (keepsTimestamps) {
        rules.set(Trait::EnqueuedAt, Fate::Kept, FateReason::BytesKept);
        rules.keepTimeRow = Header{keepTimestampRow, rowtype::record, QByteArray("true")};
    }
    return rules;
}

} // namespace dlo::kafka
