// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/error.h"

/*! Error::code of Transport, each with its ErrorKind. It also returns closedError(), "tls-file" of loadTls() and the
    errors of Dialer and AwsCredentials. serverText has the words of the broker or of librdkafka, unless stated
   otherwise. */
namespace dlo::kafka::errors {

// Connecting. Nothing was sent.
inline constexpr QLatin1StringView badSettings("kafka-bad-settings"); //!< Rejected
inline constexpr QLatin1StringView hostNotFound("kafka-host-not-found"); //!< Network
inline constexpr QLatin1StringView unreachable("kafka-unreachable"); //!< Network: refused, no route, or broker down
//! Network: bootstrap works, but the address that the broker advertises does not. serverText: host:port, then a line
//! with the reason, and perhaps that of suggestMapping().
inline constexpr QLatin1StringView advertisedListener("kafka-advertised-listener");
//! Network: the peer hung up before the first response. The port needs TLS, or is not Kafka's.
inline constexpr QLatin1StringView wrongProtocol("kafka-wrong-protocol");
inline constexpr QLatin1StringView tlsHandshake(
    "kafka-tls-handshake"); //!< Tls: no TLS port, client certificate refused
inline constexpr QLatin1StringView tlsUntrusted("kafka-tls-untrusted"); //!< Tls: unknown CA, or expired
inline constexpr QLatin1StringView tlsHostName("kafka-tls-host-name"); //!< Tls: certificate of another host
inline constexpr QLatin1StringView saslRequired("kafka-sasl-required"); //!< Auth: hung up on a client without SASL
inline constexpr QLatin1StringView loginRefused("kafka-login-refused"); //!< Auth: wrong password or token
inline constexpr QLatin1StringView mechanism("kafka-mechanism"); //!< Auth: the listener lacks this mechanism, or SASL
//! The OIDC endpoint gave no token. Auth if it refused, else the kind of HttpClient's error.
inline constexpr QLatin1StringView tokenFailed("kafka-token-failed");
inline constexpr QLatin1StringView noRegion("kafka-no-region"); //!< Rejected: MSK IAM without an AWS region

// Any call.
//! Rejected. serverText: the expected and the actual ID, one a line. For an advertised address that is no bootstrap
//! server, a line with it follows, and perhaps that of suggestMapping().
inline constexpr QLatin1StringView otherCluster("kafka-other-cluster");
inline constexpr QLatin1StringView timeout("kafka-timeout"); //!< Timeout
inline constexpr QLatin1StringView quota("kafka-quota"); //!< Timeout: throttled for minutes without a result
inline constexpr QLatin1StringView topicDenied("kafka-topic-denied"); //!< Forbidden: an ACL is missing
inline constexpr QLatin1StringView groupDenied("kafka-group-denied"); //!< Forbidden
inline constexpr QLatin1StringView clusterDenied("kafka-cluster-denied"); //!< Forbidden
inline constexpr QLatin1StringView noTopic("kafka-no-topic"); //!< NotFound
inline constexpr QLatin1StringView noPartition("kafka-no-partition"); //!< NotFound
inline constexpr QLatin1StringView unsupported("kafka-unsupported"); //!< RouteMissing: the broker lacks the request
inline constexpr QLatin1StringView unavailable("kafka-unavailable"); //!< Unavailable: no leader, too few replicas
inline constexpr QLatin1StringView refused("kafka-refused"); //!< Rejected: any other refusal

// Fetching.
inline constexpr QLatin1StringView corrupt("kafka-corrupt"); //!< Malformed: wrong CRC, or unknown compression
//! Conflict: the partition now ends before the range does, so it was truncated or recreated.
inline constexpr QLatin1StringView truncated("kafka-truncated");

// Producing. The record was not written, unless Error::mayHaveHappened.
inline constexpr QLatin1StringView recordTooLarge("kafka-record-too-large"); //!< Rejected: over max.message.bytes
//! Rejected: such as no key for a compacted topic, or a timestamp out of range.
inline constexpr QLatin1StringView invalidRecord("kafka-invalid-record");

} // namespace dlo::kafka::errors
