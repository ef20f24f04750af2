// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/publishrules.h"
#include "brokers/rabbitmq/rabbitcopy.h"
#include "base/core/turns.h"

#include <QDeadlineTimer>

#include <deque>

namespace dlo::rabbitmq {

class RabbitConnection;

//! What is known of one destination queue, as a value. Empty optionals could not be checked.
struct Target
{
    QueueFacts queue = {}; //!< without the management API only its name
    bool existenceChecked = false;
    std::optional<Topology> topology = std::nullopt;
    //! By name. Read only if the queue dead-letters a message with its own routing key.
    std::optional<QHash<QString, QueueFacts>> allQueues = std::nullopt;
    PublishingUser user = {};
    bool seesNodes = false; //!< the user has the monitoring or administrator tag
    std::optional<QString> writePattern = std::nullopt;
    QSet<QString> refusedExchanges = {}; //!< names, or permissionScope()
    std::optional<QString> alarm = std::nullopt; //!< its reason; empty: none is known

    [[nodiscard]] bool mayWrite(const QString &exchange, const QString &routingKey = {}) const;
    //! The default exchange or, if the user may not write to it, another that reaches only this queue.
    [[nodiscard]] Result<PublishRoute> routeFor(const std::vector<Header> &headers) const;
};

//! Of a publish: the user may not write to the exchange, and the message was not accepted.
[[nodiscard]] bool isWriteRefused(const Error &error);

/*! Looks up the destinations of a connection, and caches the answers for some seconds so that a run makes no request
    per message. It also counts the messages in flight to them. GUI thread; callers keep it alive while they wait. */
class RabbitTargets
{
public:
    using Connection = std::shared_ptr<RabbitConnection>;
    [[nodiscard]] static std::shared_ptr<RabbitTargets> of(const Connection &rabbit);

    //! Fails if the queue does not exist, or if its limits cannot be read for a reason that may pass.
    QCoro::Task<Result<Target>> lookUp(Connection rabbit, QString queue);
    QCoro::Task<Result<QueueFill>> fill(Connection rabbit, QueueFacts queue, qint64 bodyBytes);
    void forget(const QString &queue);

    // For whoever has the turn:
    const std::shared_ptr<Turns> turns = std::make_shared<Turns>();
    //! Counts a message against the queue's length limit, unless its overflow would do harm.
    QCoro::Task<Result<void>> reserveRoom(Connection rabbit, QueueFacts queue, qint64 bodyBytes);
    QCoro::Task<> awaitIdle();
    [[nodiscard]] bool isProven(const QString &exchange) const { return m_proven.contains(exchange); }

    void notePublishing() { ++m_inFlight; }
    void notePublished(const QString &exchange, const Result<void> &result);
    void forgetProofs() { m_proven.clear(); }
    //! Shared by the messages that are waiting now, and set at the next link error.
    [[nodiscard]] std::shared_ptr<const std::optional<Error>> nextLinkError() const { return m_nextLinkError; }
    void noteFailure(Error error);
    void forgetRefusals() { m_refused.clear(); }
    void notePermission(const QString &exchange, bool mayWrite);

private:
    struct Send
    {
        QDeadlineTimer counted;
        qint64 bytes = 0;
    };
    struct Known
    {
        QueueFacts facts = {};
        bool exists = false;
        QDeadlineTimer expiry = {};
        QueueFill fill = {};
        QDeadlineTimer fillExpiry = {};
        std::deque<Send> sends = {};
    };
    QCoro::Task<Result<void>> readQueue(Connection rabbit, QString queue);
    QCoro::Task<> readUser(Connection rabbit);
    QCoro::Task<> readAlarm(Connection rabbit);
    QCoro::Task<> readTopology(Connection rabbit);
    QCoro::Task<> readAllQueues(Connection rabbit);
    [[nodiscard]] RecentSends recentSends(const QString &queue);

    QHash<QString, Known> m_queues;
    PublishingUser m_user;
    std::optional<QString> m_writePattern;
    bool m_seesNodes = false;
    QDeadlineTimer m_userExpiry;
    Result<std::optional<QString>> m_alarm = fail({});
    QDeadlineTimer m_alarmExpiry;
    std::optional<Topology> m_topology;
    QDeadlineTimer m_topologyExpiry;
    std::optional<QHash<QString, QueueFacts>> m_allQueues;
    QDeadlineTimer m_allQueuesExpiry;
    QSet<QString> m_proven; //!< the permissionScope() of accepted messages
    QSet<QString> m_refused;
    std::shared_ptr<std::optional<Error>> m_nextLinkError = std::make_shared<std::optional<Error>>();
    int m_inFlight = 0;
    std::shared_ptr<Wakeup> m_idle;
};

//! What one publish proves: topic permissions allow or deny each routing key of an exchange.
[[nodiscard]] QString permissionScope(const QString &exchange, const QString &routingKey);

} // namespace dlo::rabbitmq
