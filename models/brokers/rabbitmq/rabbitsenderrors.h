// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/descriptor.h"

namespace dlo::rabbitmq {

//! Error::code of the sender's own refusals. Nothing was published. serverText is the queue, unless stated otherwise.
namespace senderror {
inline constexpr QLatin1StringView destinationFull("destination-full"); //!< pauses a run
inline constexpr QLatin1StringView destinationMissing("rabbitmq-destination-missing");
inline constexpr QLatin1StringView noWritableExchange("rabbitmq-no-writable-exchange");
inline constexpr QLatin1StringView missesDestination("rabbitmq-route-misses-destination");
inline constexpr QLatin1StringView reachesDlq("route-reaches-dlq");
inline constexpr QLatin1StringView exchangeDenied("rabbitmq-exchange-denied"); //!< serverText is the exchange
inline constexpr QLatin1StringView invalidExpiration("rabbitmq-invalid-expiration"); //!< no serverText
} // namespace senderror

[[nodiscard]] inline Error destinationFullError(const QString &queue)
{
    return {.kind = ErrorKind::Unavailable, .code = senderror::destinationFull, .serverText = queue};
}

[[nodiscard]] std::optional<BrokerDescriptor::Explanation> explainSendError(const Error &error,
                                                                            BrokerDescriptor::Escape escape);

} // namespace dlo::rabbitmq
