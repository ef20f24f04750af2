// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/error.h"

#include <QByteArrayView>

namespace dlo::rabbitmq {

/*! Error::code of AmqpHolder and AmqpPublisher, each with its ErrorKind. They also return closedError() and
    leaseLostError(). serverText has the words of the broker or the system, unless stated otherwise. */
namespace amqperror {
// Connecting. Nothing was sent.
inline constexpr QLatin1StringView hostNotFound("amqp-host-not-found"); //!< Network
inline constexpr QLatin1StringView unreachable("amqp-unreachable"); //!< Network: refused, or no route
inline constexpr QLatin1StringView notAmqp("amqp-wrong-protocol"); //!< Malformed: another service, or TLS on one side
inline constexpr QLatin1StringView tlsFiles("amqp-tls-files"); //!< Tls: unusable CA, certificate, key or passphrase
inline constexpr QLatin1StringView tlsUntrusted("amqp-tls-untrusted"); //!< Tls: unknown CA, or expired
inline constexpr QLatin1StringView tlsHostName("amqp-tls-host-name"); //!< Tls: certificate of another host
inline constexpr QLatin1StringView tlsHandshake("amqp-tls-handshake"); //!< Tls: no TLS port, client certificate refused
inline constexpr QLatin1StringView loginRefused("amqp-login-refused"); //!< Auth
inline constexpr QLatin1StringView mechanism("amqp-mechanism"); //!< Auth: PLAIN or EXTERNAL is not enabled
inline constexpr QLatin1StringView vhostRefused("amqp-vhost-refused"); //!< Forbidden, or NotFound if it does not exist

// Any call.
inline constexpr QLatin1StringView timeout("amqp-timeout"); //!< Timeout
inline constexpr QLatin1StringView connectionLost("amqp-connection-lost"); //!< Network: cut, or heartbeats missed
inline constexpr QLatin1StringView connectionForced("amqp-connection-forced"); //!< Unavailable: shutdown, or operator
inline constexpr QLatin1StringView accessRefused("amqp-access-refused"); //!< Forbidden: a permission is missing
inline constexpr QLatin1StringView notFound("amqp-not-found"); //!< NotFound: the queue or exchange
inline constexpr QLatin1StringView limitReached(
    "amqp-limit-reached"); //!< Unavailable: too many channels or connections
inline constexpr QLatin1StringView nameTooLong("amqp-name-too-long"); //!< Rejected: over maxNameBytes
inline constexpr QLatin1StringView refused("amqp-refused"); //!< Rejected: any other refusal; see serverText
inline constexpr QLatin1StringView brokerFailed("amqp-broker-failed"); //!< Unavailable: internal error, queue is down

// Reading, and AmqpHolder::isLost().
inline constexpr QLatin1StringView queueLocked("amqp-queue-locked"); //!< Conflict: exclusive queue or consumer
//! Conflict: messages are ready but go to another consumer (single active consumer), or the queue is stalled.
inline constexpr QLatin1StringView notDelivering("amqp-not-delivering");
inline constexpr QLatin1StringView consumerTimeout("amqp-consumer-timeout"); //!< Conflict: held for too long
inline constexpr QLatin1StringView consumerCancelled("amqp-consumer-cancelled"); //!< Conflict: by the broker
inline constexpr QLatin1StringView queueDeleted("amqp-queue-deleted"); //!< NotFound
//! Malformed: a message's body or headers are too large, or cannot be decoded. Reading again fails again.
inline constexpr QLatin1StringView unreadableFrame("amqp-unreadable-frame");

// Publishing. The message was not accepted, unless Error::mayHaveHappened.
inline constexpr QLatin1StringView unroutable("amqp-unroutable"); //!< Rejected: returned, no queue is bound
inline constexpr QLatin1StringView nacked("amqp-nacked"); //!< Unavailable: the target is full or failed
//! Unavailable: a memory or disk alarm. Timeout, with mayHaveHappened, for a message that was already sent.
inline constexpr QLatin1StringView blocked("amqp-resource-alarm");
//! Rejected: properties and headers exceed one frame. serverText is "<bytes> > <limit>".
inline constexpr QLatin1StringView headersTooLarge("amqp-headers-too-large");
inline constexpr QLatin1StringView bodyTooLarge("amqp-body-too-large"); //!< Rejected: over max_message_size
//! Network: the broker closed the channel over one of several messages in flight.
inline constexpr QLatin1StringView interrupted("amqp-interrupted");
} // namespace amqperror

inline constexpr int maxNameBytes = 255; //!< of a vhost, queue, exchange or routing key
inline constexpr int maxTakeCount = 1000;
//! RabbitMQ's default. The server may set less; a message's properties and headers must fit in one frame.
inline constexpr int defaultFrameBytes = 131072;
//! The broker exceeds the negotiated frame size when it adds x-death to large headers.
inline constexpr int maxIncomingFrameBytes = 1024 * 1024;
inline constexpr int heartbeatSeconds = 30;

[[nodiscard]] Error amqpError(ErrorKind kind, QLatin1StringView code, const QString &serverText = {});
//! Of a message that was not published because of a resource alarm. It asks for a wait.
[[nodiscard]] Error alarmError(const QString &reason);
//! Of a channel.close or connection.close from the broker.
[[nodiscard]] Error errorOfReply(int replyCode, QByteArrayView replyText);
//! Of an amqp_status_enum other than AMQP_STATUS_OK.
[[nodiscard]] Error errorOfStatus(int status);

} // namespace dlo::rabbitmq
