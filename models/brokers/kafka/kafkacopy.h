// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/kafkaconnection.h"

// How the record that is produced differs from the dead letter, and what its topic accepts. Previews and runs both use
// this.
namespace dlo::kafka {

inline constexpr QLatin1StringView redrivenFromHeader("x-dlo-redriven-from"); //!< PushItem::redrivenFrom
inline constexpr QLatin1StringView redrivenAtHeader("x-dlo-redriven-at"); //!< milliseconds, as decimal text

//! Error::code of the sender's own refusals. Nothing was produced. serverText is the topic.
namespace senderror {
inline constexpr QLatin1StringView noTopic("kafka-destination-missing"); //!< NotFound
inline constexpr QLatin1StringView noPartition("kafka-destination-partition"); //!< Rejected: the topic lacks it
inline constexpr QLatin1StringView internal("kafka-destination-internal"); //!< Rejected: one of Kafka's own topics
inline constexpr QLatin1StringView needsKey("kafka-key-required"); //!< Rejected: a null key for a compacted topic
inline constexpr QLatin1StringView tooLarge("kafka-over-size-limit"); //!< Rejected: over max.message.bytes
} // namespace senderror

//! As PushReceipt::messageId. It names the topic, because the dead-letter topic has the same positions.
[[nodiscard]] QString copyId(const QString &topic, int partition, qint64 offset);
[[nodiscard]] bool isCompacted(const TopicConfig &config);
[[nodiscard]] qint64 sizeLimitOf(const TopicConfig &config); //!< 0: unknown
//! Of an uncompressed batch with this one record, which is what max.message.bytes limits.
[[nodiscard]] qint64 batchSizeOf(const Record &record);

//! The topic \a to, if it exists, has that partition and may be produced to.
QCoro::Task<Result<TopicInfo>> findDestination(std::shared_ptr<KafkaConnection> kafka, Destination to);
//! The record to produce for \a item, whose destination findDestination() has accepted.
[[nodiscard]] Result<Record> redriveCopy(const PushItem &item, EpochMs now);
//! Retention could delete \a record before it is consumed, so the copy gets the current time instead.
[[nodiscard]] bool hasExpiredTimestamp(const Record &record, const TopicConfig &config, EpochMs now);
//! Whether \a record is over the limit in \a config unless it is compressed.
[[nodiscard]] bool needsCompression(const Record &record, const TopicConfig &config);
//! Why a topic with \a config would refuse \a record. For a worker if needsCompression().
[[nodiscard]] Result<void> checkCopy(const Record &record, const QString &topic, const TopicConfig &config);

} // namespace dlo::kafka
