// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/descriptor.h"

namespace dlo::kafka {

//! Error::code of KafkaClient. All are Rejected.
namespace clienterror {
inline constexpr QLatin1StringView noTokenUrl("kafka-no-token-url");
inline constexpr QLatin1StringView badTopicName("kafka-bad-topic-name");
} // namespace clienterror

[[nodiscard]] QString topicNameRule();
//! BrokerDescriptor::explain(), for every code of this folder.
[[nodiscard]] std::optional<BrokerDescriptor::Explanation> explainKafkaError(const Error &error,
                                                                             BrokerDescriptor::Escape escape);

} // namespace dlo::kafka
