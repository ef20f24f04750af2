// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerregistry.h"
#include "brokers/probedinfo.h"
#include "brokers/rabbitmq/amqpholder.h"
#include "brokers/rabbitmq/amqppublisher.h"
#include "brokers/rabbitmq/rabbitmanagement.h"

#include <QDeadlineTimer>
#include <QVersionNumber>

namespace dlo::rabbitmq {

class RabbitCatalogue;
class RabbitTargets;

//! The state that a RabbitClient shares with its readers, leases and sender. Their pending calls keep it alive after
//! the client is gone; it is closed by then. Made by std::make_shared. GUI thread.
class RabbitConnection : public std::enable_shared_from_this<RabbitConnection>
{
public:
    RabbitConnection(Broker *client, const BrokerEndpoint &endpoint);
    ~RabbitConnection();
    Q_DISABLE_COPY_MOVE(RabbitConnection)

    const std::shared_ptr<HttpSignIn> signIn; //!< its secret command also serves AMQP
    const AmqpSettings settings;
    const std::shared_ptr<AmqpPublisher> publisher;
    const std::shared_ptr<RabbitManagement> management;
    const std::shared_ptr<HandledMarks> marks; //!< may be null
    ProbedInfo info;
    std::shared_ptr<RabbitTargets> targets; //!< made at the first publish

    //! Why the last probe could not use the port. Empty: it could, or there was no probe yet. See setPorts().
    std::optional<Error> amqpError;
    std::optional<Error> managementError;
    QVersionNumber version; //!< null: unknown

    [[nodiscard]] bool hasAmqp() const { return !amqpError; }
    [[nodiscard]] bool hasManagement() const { return !managementError; }
    [[nodiscard]] bool isClosed() const { return m_closed; }

    void setPorts(std::optional<Error> amqp, std::optional<Error> api);

    //! The client's current one. May be null.
    [[nodiscard]] std::shared_ptr<RescueLog> rescues() const;
    [[nodiscard]] std::shared_ptr<DeliveryStore> deliveryStore() const
    {
        return m_client ? m_client->deliveryStore() : nullptr;
    }
    [[nodiscard]] FailureRules failureRules() const;
    [[nodiscard]] BrokerClock clock() const { return m_client ? m_client->clock() : BrokerClock(); }
    [[nodiscard]] bool acceptsReadRisks() const { return m_client && m_client->acceptsReadRisks(); }
    //! With the client's current marks and added queues.
    [[nodiscard]] const std::shared_ptr<RabbitCatalogue> &catalogue() const;
    //! A holder with a connection of its own, which close() closes too.
    [[nodiscard]] std::shared_ptr<AmqpHolder> newHolder() { return newHolder(settings.timeout); }
    [[nodiscard]] std::shared_ptr<AmqpHolder> newHolder(std::chrono::milliseconds timeout);
    //! The same, but the connection that counts() has just used, if there is one. Another is opened in its place.
    [[nodiscard]] std::shared_ptr<AmqpHolder> takeHolder(std::chrono::milliseconds timeout);
    //! Gives counts() a connection that is open and holds nothing.
    void keepHolder(std::shared_ptr<AmqpHolder> holder);
    //! A passive declare on a connection that holds no messages.
    QCoro::Task<Result<QueueCounts>> counts(QString queue);
    /*! Fresh from the management API. If that fails other than with NotFound, from a passive declare: then only the
       name, the ready count and the consumer count are known. */
    QCoro::Task<Result<QueueFacts>> facts(QString queue);
    //! Among the connections to the vhost that this user can see.
    QCoro::Task<Result<bool>> hasAmqp10Clients();
    //! The same, but nothing if other users' connections cannot be seen.
    QCoro::Task<std::optional<bool>> observeAmqp10Clients();
    //! AmqpHolder::checkWrite(). Empty: it could not be checked.
    QCoro::Task<std::optional<bool>> mayWrite(QString exchange, QStringList routingKeys);

    //! Pending and later calls of the publisher, the management API and every holder are Cancelled.
    void close();

private:
    QPointer<Broker> m_client;
    std::shared_ptr<RabbitCatalogue> m_catalogue;
    std::vector<std::weak_ptr<AmqpHolder>> m_holders;
    std::shared_ptr<AmqpHolder> m_control;
    QDeadlineTimer m_controlProven; //!< an idle connection may have been cut without notice
    QDeadlineTimer m_mayWriteDefault; //!< until then, mayWrite() need not ask again for the default exchange
    bool m_closed = false;
};

} // namespace dlo::rabbitmq
