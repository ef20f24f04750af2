// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/amqpmessage.h"
#include "brokers/rabbitmq/amqppublisher.h"
#include "brokers/rabbitmq/amqpsettings.h"
#include "brokers/transactionalsender.h"
#include "base/core/result.h"

#include <QCoroTask>

#include <memory>

namespace dlo::rabbitmq {

struct ServerFacts
{
    QString version = {};
    QString clusterName = {};
};

struct QueueCounts
{
    qint64 ready = 0;
    qint64 consumers = 0;
};

struct TakeRequest
{
    QString queue = {};
    int count = 1; //!< at most; 1 to 1,000
    std::optional<qint64> streamOffset = std::nullopt; //!< for a stream: where to start; 0 is its first message
    bool keepsPlaces
        = false; //!< a classic queue: returned messages get their old places, in whatever order they return
};

/*! An AMQP connection that receives messages and holds them unacknowledged, on a worker thread of its own. It connects
    at the first call, and again after giveBack(). GUI thread; calls resume their callers there, and never before they
    return to the event loop, except when they are Cancelled. Error codes are listed in amqperrors.h. */
class AmqpHolder
{
public:
    explicit AmqpHolder(AmqpSettings settings);
    ~AmqpHolder(); //!< calls close()
    Q_DISABLE_COPY_MOVE(AmqpHolder)

    QCoro::Task<Result<ServerFacts>> open();
    void setTimeout(std::chrono::milliseconds timeout); //!< for later calls
    //! A passive declare. NotFound: there is no such queue.
    QCoro::Task<Result<QueueCounts>> counts(QString queue);
    //! Checks the permission to publish, with an empty message in a transaction that is rolled back. Then disconnects.
    QCoro::Task<Result<void>> checkWrite(QString exchange, QStringList routingKeys);
    //! Consumes on a new channel, then cancels the consumer. Fewer than requested: the queue delivered no more.
    QCoro::Task<Result<std::vector<Delivery>>> take(TakeRequest request);
    //! Concurrent calls share a transaction that holds only acknowledgements. leaseLostError() if isLost().
    QCoro::Task<Result<void>> acknowledge(DeliveryTag tag);
    //! Publishes \a copies and acknowledges \a tags, which are of one channel and not empty, in one transaction.
    QCoro::Task<Result<RefusedCopies>> transact(std::vector<Publication> copies, std::vector<DeliveryTag> tags);
    //! After take(). The headers and the body of a copy in transact() must each fit into a frame of this size.
    [[nodiscard]] int frameLimit() const;
    //! Returns every held message to its queue, oldest channel first, and disconnects.
    QCoro::Task<Result<void>> giveBack();
    //! Why the broker took held messages back: a consumer timeout, a restart, a cut connection. Reset by giveBack().
    [[nodiscard]] std::optional<Error> isLost() const;
    //! Pending and later calls are Cancelled at once. The worker gives everything back without blocking the caller.
    void close();

private:
    struct State;
    std::shared_ptr<State> m_state;
};

} // namespace dlo::rabbitmq
