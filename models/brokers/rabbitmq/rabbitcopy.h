// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/amqpmessage.h"
#include "base/core/result.h"
#include "brokers/rabbitmq/publishrules.h"

// How the message that is published differs from the dead letter. Pure; any thread. Previews and runs both use this.
namespace dlo::rabbitmq {

// Where a copy keeps what it cannot carry in its usual place.
inline constexpr QLatin1StringView movedUserHeader("x-dlo-user-id");
inline constexpr QLatin1StringView movedCcHeader("x-dlo-cc");
inline constexpr QLatin1StringView movedBccHeader("x-dlo-bcc");
inline constexpr QLatin1StringView movedExchangeHeader("x-dlo-exchange");
inline constexpr QLatin1StringView movedRoutingKeyHeader("x-dlo-routing-key");
//! The destination of a copy that reaches it by BCC. A consumer cannot tell it from the exchange and key.
inline constexpr QLatin1StringView destinationHeader("x-dlo-queue");

//! RabbitMQ refuses a user_id other than the user's own, unless the user has the impersonator tag.
struct PublishingUser
{
    QString name = {}; //!< empty: unknown
    bool isImpersonator = false;
};

struct MessageCopy
{
    AmqpMessage message = {};
    bool movesUser = false; //!< from user_id to movedUserHeader
};

//! The copy records the \a original route if it takes another.
[[nodiscard]] Result<MessageCopy> redriveCopy(const PushItem &item, const PublishingUser &user,
                                              const PublishRoute &route = {},
                                              const std::optional<OriginRoute> &original = std::nullopt);
//! Has the same identityRows() as \a message once it is delivered.
[[nodiscard]] AmqpMessage renewalCopy(AmqpMessage message, const PublishingUser &user);

//! False: identityRows() would change nothing.
[[nodiscard]] bool wasMoved(const std::vector<Header> &headers);
//! \a headers with what a copy has moved back in its place. Only for comparing: any publisher can set such headers.
[[nodiscard]] std::vector<Header> identityRows(std::vector<Header> headers);

//! The routing key with which the message was first published, as far as \a headers tell.
[[nodiscard]] std::optional<QString> firstRoutingKey(const std::vector<Header> &headers);

//! The broker has converted it from AMQP 1.0. It marks only some such messages.
[[nodiscard]] bool isFromAmqp10(const std::vector<Header> &headers);

} // namespace dlo::rabbitmq
