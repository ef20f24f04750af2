// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QStringList>

#include <optional>
#include <vector>

namespace dlo {

//! The original message inside a body that a service or framework wrapped around it.
struct WrappedMessage
{
    enum class Encoding : std::uint8_t
    {
        Json, //!< the JSON value at \c pointer is the payload
        String, //!< the text of the JSON string at \c pointer is the payload
        Base64, //!< the JSON string at \c pointer is the payload in standard base64
    };
    enum class Redrive : std::uint8_t
    {
        Wrapper, //!< consumers expect the wrapper, like an SNS notification
        Original, //!< the wrapper only reports the failure, so a redrive sends \c payload and \c headers
    };

    QString pointer = {}; //!< JSON Pointer into the body
    Encoding encoding = Encoding::Json;
    Redrive redrive = Redrive::Wrapper;
    QByteArray payload = {};
    std::optional<std::vector<Header>> headers = std::nullopt; //!< the original's own, if the wrapper has them
    bool isNull = false; //!< the original has no value at all
    bool isMapped = false; //!< by the user's mapping: \c headers have no types, and lack the key and properties
    bool hasKey = false;
    std::optional<QByteArray> key = std::nullopt; //!< with \c hasKey; empty: null

    bool operator==(const WrappedMessage &) const = default;
};

//! How often a broker dead-lettered a message from one queue for one reason.
struct DeadLettering
{
    enum class Reason : std::uint8_t
    {
        Other,
        Rejected,
        Expired,
        QueueFull,
        DeliveryLimit,
    };

    QString queue = {};
    Reason reason = Reason::Other;
    QString reasonName = {}; //!< as the broker spells it
    std::optional<qint64> count = std::nullopt;
    std::optional<EpochMs> time = std::nullopt; //!< of the first of them
    std::optional<QString> exchange = std::nullopt; //!< the default exchange has an empty name
    QStringList routingKeys = {};

    [[nodiscard]] bool isFailure() const { return reason != Reason::Expired; } //!< an expiry may only end a delay
    bool operator==(const DeadLettering &) const = default;
};

//! Where the original record is in a partitioned log.
struct OriginPosition
{
    QString topic = {};
    std::optional<int> partition = std::nullopt;
    std::optional<qint64> offset = std::nullopt;
    std::optional<EpochMs> timestamp = std::nullopt;
    QString group = {}; //!< the consumer group or connector in which it failed
    bool isTimestampCopied = false; //!< the dead letter was produced with the timestamp of that record

    bool operator==(const OriginPosition &) const = default;
};

//! What a message says about its own failure, in its headers or a wrapping body. All text is untrusted.
struct Failure
{
    QString format = {}; //!< who wrote it, such as "MassTransit"; empty: the message says nothing
    QString error = {};
    QString exceptionType = {};
    QString stackTrace = {};
    std::optional<EpochMs> failedAt = std::nullopt;
    std::optional<int> attempts = std::nullopt;
    QString origin = {}; //!< for display: a queue, topic, function or rule
    QString sourceQueue = {}; //!< only if the origin is a queue that a redrive can go to
    QStringList strippedHeaders = {}; //!< the message's error and retry headers, which a redrive leaves out
    std::optional<WrappedMessage> wrapped = std::nullopt;
    std::optional<OriginRoute> route = std::nullopt;
    std::vector<DeadLettering> history = {}; //!< the latest first
    QString task = {}; //!< name and id of the job that the message starts
    std::optional<EpochMs> notBefore = std::nullopt; //!< consumers hold the task back until then
    std::optional<EpochMs> discardedAfter = std::nullopt; //!< consumers discard the task from then on
    std::optional<OriginPosition> position = std::nullopt;
    bool lacksOriginal = false; //!< the body only reports a failure, and the message cannot be taken out of it
    QStringList possibleSources = {}; //!< Format::guessSources

    bool operator==(const Failure &) const = default;
};

} // namespace dlo
