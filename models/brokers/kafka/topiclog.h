// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/logwitness.h"
#include "brokers/kafka/topicmarks.h"
#include "base/core/result.h"

#include <QCoroTask>

#include <chrono>
#include <memory>

namespace dlo::kafka {

class KafkaConnection;
enum class Freshness : std::uint8_t;

namespace errors {
//! Conflict: the topic was deleted and created again during a read. serverText is its name.
inline constexpr QLatin1StringView recreatedInRead("kafka-recreated-in-read");
} // namespace errors

//! A dead-letter topic at one moment.
struct TopicLog
{
    TopicRef topic = {};
    TopicConfig config = {}; //!< empty if it may not be read
    std::vector<OffsetRange> partitions = {};
    TopicMarks marks = {};
    qint64 unstable = 0; //!< offsets that were written but cannot be read until a transaction ends
    LogWitness::Era era = {};
};

//! One for each name, in order. Also brings each topic's census up to date with its ID and offsets.
QCoro::Task<std::vector<Result<TopicLog>>> openLogs(std::shared_ptr<KafkaConnection> connection, QStringList names,
                                                    Freshness ofConfigs);
//! Sets TopicLog::unstable without waiting.
QCoro::Task<Result<TopicLog>> countUnstable(std::shared_ptr<KafkaConnection> connection, Result<TopicLog> log);
//! Extends \a log to what has been written by now, and waits up to \a limit for that to become readable.
QCoro::Task<Result<TopicLog>> awaitTransactions(std::shared_ptr<KafkaConnection> connection,
                                                std::chrono::milliseconds limit, Result<TopicLog> log);

//! Call it after a fetch, whose offsets mean nothing if the topic was recreated meanwhile.
QCoro::Task<Result<void>> confirmTopic(std::shared_ptr<KafkaConnection> connection, TopicRef topic);

} // namespace dlo::kafka
