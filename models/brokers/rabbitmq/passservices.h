// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/deliverystore.h"
#include "brokers/handledmarks.h"
#include "brokers/rabbitmq/amqpholder.h"
#include "brokers/rabbitmq/managementvalues.h"
#include "brokers/rabbitmq/rabbitletter.h"
#include "brokers/rabbitmq/topology.h"
#include "brokers/rescuelog.h"

#include <QVersionNumber>

namespace dlo::rabbitmq {

class RabbitConnection;

//! The part of AmqpHolder that a pass uses, for one queue.
class Holder
{
public:
    Holder() = default;
    Q_DISABLE_COPY_MOVE(Holder)
    virtual ~Holder() = default;

    virtual QCoro::Task<Result<std::vector<Delivery>>> take(int count, std::optional<qint64> streamOffset) = 0;
    virtual void setKeepsPlaces() { } //!< TakeRequest::keepsPlaces
    virtual QCoro::Task<Result<void>> acknowledge(DeliveryTag tag) = 0;
    virtual QCoro::Task<Result<void>> giveBack() = 0;
    [[nodiscard]] virtual std::optional<Error> isLost() const = 0;
    [[nodiscard]] virtual AmqpHolder *amqp() const { return nullptr; } //!< for transactions
};

struct PassLimits
{
    std::chrono::milliseconds idle = std::chrono::seconds(2); //!< without a reservation, before a pass ends
    //! By default a queue emits its statistics every 5 s, and the management API collects them every 5 s.
    std::chrono::milliseconds statisticsLag = std::chrono::seconds(12);
    qint64 snapshotBytes = qint64(1024) * 1024 * 1024;
    //! A run keeps this much of what it holds, so that a read can share its pass.
    qint64 runBytes = qint64(128) * 1024 * 1024;
};

//! What passes need from a connection. Tests replace it with a model of a queue. GUI thread.
class PassServices
{
public:
    PassServices() = default;
    Q_DISABLE_COPY_MOVE(PassServices)
    virtual ~PassServices() = default;

    [[nodiscard]] virtual PassLimits limits() const { return {}; }
    [[nodiscard]] virtual QVersionNumber version() const = 0; //!< null: unknown
    [[nodiscard]] virtual std::optional<Error> amqpError() const = 0; //!< set if only HTTP is reachable
    [[nodiscard]] virtual FailureRules failureRules() const = 0;
    [[nodiscard]] virtual std::shared_ptr<RescueLog> rescues() const = 0; //!< may be null
    [[nodiscard]] virtual std::shared_ptr<DeliveryStore> deliveryStore() const = 0; //!< may be null
    [[nodiscard]] virtual std::shared_ptr<HandledMarks> marks() const = 0; //!< may be null
    [[nodiscard]] virtual std::shared_ptr<Holder> newHolder(const QString &queue) = 0;
    //! Null: there are no transactions. Otherwise each Holder has amqp().
    [[nodiscard]] virtual std::shared_ptr<RabbitConnection> connection() const { return nullptr; }

    virtual QCoro::Task<Result<QueueFacts>> facts(QString queue) = 0;
    virtual QCoro::Task<Result<QueueCounts>> counts(QString queue) = 0;
    virtual QCoro::Task<Result<std::optional<QString>>> alarm() = 0;
    //! Takes messages and returns them to the queue in one HTTP request.
    virtual QCoro::Task<Result<std::vector<Delivery>>> get(QString queue, int count) = 0;
    virtual QCoro::Task<Result<void>> publishCopy(QString queue, AmqpMessage message) = 0;
    //! Empty if it cannot be read.
    virtual QCoro::Task<Topology> topology() = 0;
    //! The queues that dead-letter into \a queue.
    virtual QCoro::Task<QStringList> sourcesOf(QString /*queue*/) { co_return QStringList(); }
    virtual void noteRemoved(const QString & /*queue*/) { }
    virtual QCoro::Task<QStringList> readers(QString /*queue*/) { co_return QStringList(); } //!< as in RabbitManagement
    virtual QCoro::Task<Result<bool>> hasAmqp10Clients() { co_return false; }
    virtual QCoro::Task<std::optional<bool>> mayPublishCopy(QString /*queue*/) { co_return true; }
    [[nodiscard]] virtual bool acceptsRisks() const { return false; } //!< Broker::acceptsReadRisks()

    //! With the bindings, for messages that name their origin only by exchange and routing key.
    QCoro::Task<LetterContext> letterContext(QString queue, std::optional<int> deliveryLimit);
};

[[nodiscard]] std::shared_ptr<PassServices> passServicesOf(std::shared_ptr<RabbitConnection> connection);

} // namespace dlo::rabbitmq
