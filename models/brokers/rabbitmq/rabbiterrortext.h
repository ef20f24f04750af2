// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/descriptor.h"

namespace dlo::rabbitmq {

//! Error::code of RabbitClient and its probe.
namespace clienterror {
inline constexpr QLatin1StringView noLogin("rabbitmq-no-login"); //!< neither a password nor a client certificate
//! serverText is the vhost, then those that the user may use, one a line.
inline constexpr QLatin1StringView unknownVhost("rabbitmq-unknown-vhost");
inline constexpr QLatin1StringView streamPurge("rabbitmq-stream-purge");
inline constexpr QLatin1StringView purgeHasConsumers("rabbitmq-purge-has-consumers"); //!< or their number is unknown

// Why the management API is not used.
inline constexpr QLatin1StringView managementNeedsPassword("rabbitmq-management-needs-password");
inline constexpr QLatin1StringView managementUnencrypted("rabbitmq-management-unencrypted");
inline constexpr QLatin1StringView managementLogin("rabbitmq-management-login"); //!< AMQP accepts the same login
inline constexpr QLatin1StringView otherCluster("rabbitmq-other-cluster"); //!< serverText: both names, one a line

// Limitation::effect. serverText of the first two is the address.
inline constexpr QLatin1StringView amqpOnly("rabbitmq-amqp-only");
inline constexpr QLatin1StringView managementOnly("rabbitmq-management-only");
} // namespace clienterror

//! For the codes above and those of amqperrors.h and rabbitmanagement.h.
[[nodiscard]] std::optional<BrokerDescriptor::Explanation> explainClientError(const Error &error,
                                                                              BrokerDescriptor::Escape escape);

} // namespace dlo::rabbitmq
