// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QMap>
#include <QRegularExpression>

#include <chrono>

// What the management API reports. An empty optional is unknown unless its comment says otherwise.
namespace dlo::rabbitmq {

struct Overview
{
    QString version = {};
    QString clusterName = {};
    QStringList nodes = {}; //!< those that are running; only with the monitoring tag and statistics
    bool countsMessages = true; //!< queues have MessageCounters once they are used
};

struct UserFacts
{
    QString name = {};
    QStringList tags = {}; //!< "administrator", "monitoring", "management", "policymaker", "impersonator"

    //! The user may list the nodes, and the connections of other users.
    [[nodiscard]] bool mayMonitor() const { return tags.contains(u"monitoring") || tags.contains(u"administrator"); }
};

//! What a user may write to in one vhost, as a regular expression. The default exchange is matched as "amq.default".
struct VhostPermissions
{
    QString write = {};

    //! Empty: \a pattern is not a valid expression.
    [[nodiscard]] static std::optional<bool> allows(const QString &pattern, const QString &resource);
};

enum class QueueType : std::uint8_t
{
    Unknown,
    Classic,
    Quorum,
    Stream,
};

enum class Overflow : std::uint8_t
{
    DropHead,
    RejectPublish,
    RejectPublishDlx,
};

//! Totals of a queue's AMQP 0-9-1 clients. They outlast a channel, and start from 0 when a node restarts.
struct MessageCounters
{
    qint64 published = 0; //!< without those that were dead-lettered into the queue
    qint64 delivered = 0; //!< with redeliveries and basic.get
    qint64 redelivered = 0;
    qint64 acknowledged = 0;
    qint64 autoAcknowledged = 0;

    [[nodiscard]] qint64 consumed() const { return acknowledged + autoAcknowledged; }
    bool operator==(const MessageCounters &) const = default;
};

/*! Statistics are unknown on a new queue, and lag by up to two of the server's intervals (5 s each by default).
    ready and unacknowledged are one sample. The other counts and the policy are a second, older or newer one. */
//! Of the consumer with which this program reads a queue.
inline constexpr QByteArrayView readerConsumerTag("dead-letter-office");

struct QueueFacts
{
    static constexpr qint64 unlimited = -1;

    QString name = {};
    QueueType type = QueueType::Unknown;
    QString typeName = {}; //!< as the server spells it
    bool exclusive = false;
    bool autoDelete = false;
    std::optional<qint64> ready = std::nullopt;
    std::optional<qint64> unacknowledged = std::nullopt;
    qint64 delayed = 0; //!< waiting for a delayed retry (quorum queues from 4.3); neither ready nor unacknowledged
    std::optional<MessageCounters> counters = std::nullopt;
    bool isPolled = false; //!< a client has just used basic.get, which does not make it a consumer
    bool hasPriorities = false; //!< so later messages can overtake
    std::optional<qint64> readyBytes = std::nullopt;
    std::optional<qint64> unacknowledgedBytes = std::nullopt;
    //! How many messages readyBytes covers. Known only if all messages are persistent.
    std::optional<qint64> readyMeasured = std::nullopt;
    std::optional<qint64> returned = std::nullopt; //!< ready messages that were delivered before (quorum queues)
    std::optional<qint64> consumers = std::nullopt;
    bool hasOnlyReaders = false; //!< its consumers are reads by this program, on any computer
    //! A number or \c unlimited, which classic queues and streams always are.
    std::optional<qint64> deliveryLimit = std::nullopt;
    std::optional<qint64> deliveryLimitArgument = std::nullopt; //!< x-delivery-limit: no policy can raise it
    std::optional<qint64> deliveryLimitPolicy = std::nullopt;
    bool singleActiveConsumer = false;

    // From the arguments and the effective policy. Empty: not set, provided that policyKnown is true.
    bool policyKnown = false;
    std::optional<std::chrono::milliseconds> consumerTimeout = std::nullopt; //!< empty: the server's (30 minutes)
    std::optional<qint64> maxLength = std::nullopt;
    std::optional<qint64> maxLengthBytes = std::nullopt;
    Overflow overflow = Overflow::DropHead;
    std::optional<std::chrono::milliseconds> messageTtl = std::nullopt;
    std::optional<QString> deadLetterExchange = std::nullopt; //!< "" is the default exchange
    std::optional<QString> deadLetterRoutingKey = std::nullopt;
    QByteArray arguments = {}; //!< JSON, for applyPolicies(); empty once the user policies are applied

    [[nodiscard]] std::optional<qint64> messages() const
    {
        return ready ? std::optional(*ready + unacknowledged.value_or(0) + delayed) : std::nullopt;
    }
};

struct Policy
{
    QRegularExpression pattern = {};
    QString appliesTo = {};
    qint64 priority = 0;
    QByteArray definition = {}; //!< JSON
};

struct ExchangeFacts
{
    QString name = {};
    QString type = {};
    bool internal = false; //!< clients cannot publish to it
    std::optional<QString> alternate = std::nullopt; //!< empty: none, provided that alternateKnown is true
    bool alternateKnown = true; //!< false: it has a policy that this user may not read
    QString policy = {};
};

struct BindingArgument
{
    enum class Kind : std::uint8_t
    {
        Text,
        Number,
        Boolean,
        Void,
        Nested,
    };
    Kind kind = Kind::Text;
    QByteArray value = {};
};

struct Binding
{
    QString source = {};
    QString destination = {};
    bool toExchange = false;
    QString routingKey = {};
    QMap<QString, BindingArgument> arguments = {};
};

} // namespace dlo::rabbitmq
