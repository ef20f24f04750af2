// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/actionpreview.h"
#include "brokers/broker.h"
#include "brokers/kafka/kafkareader.h"

#include <memory>

// Producing to Kafka. GUI thread.
namespace dlo::kafka {

class KafkaConnection;

//! Entry of BrokerEndpoint::options. "yes": copies keep the timestamp of their original.
inline constexpr QLatin1StringView keepTimestampsOption("keepTimestamps");

//! Broker::push().
QCoro::Task<Result<PushReceipt>> sendRecord(std::shared_ptr<KafkaConnection> kafka, PushItem item);
//! Broker::preview().
[[nodiscard]] std::shared_ptr<ActionPreview> makePreview(std::shared_ptr<KafkaConnection> kafka,
                                                         TopicLister deadLetterTopics);
//! Broker::copyFinder(). The client owns it.
[[nodiscard]] std::unique_ptr<CopyFinder> makeCopyFinder(std::shared_ptr<KafkaConnection> kafka);
//! Capabilities::pushed.
[[nodiscard]] CopyRules pushedCopyRules(bool keepsTimestamps);

} // namespace dlo::kafka
