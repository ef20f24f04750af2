// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/amqpmessage.h"
#include "brokers/rabbitmq/amqpsettings.h"
#include "base/core/result.h"

#include <QCoroTask>

#include <memory>

namespace dlo::rabbitmq {

class AmqpWorker;

struct Publication
{
    QString exchange = {};
    QString routingKey = {};
    AmqpMessage message = {};
    std::stop_token withdrawal = {}; //!< PushItem::withdrawal
};

//! An AMQP connection that publishes with confirms and `mandatory`. Threads and lifetime as for AmqpHolder.
class AmqpPublisher
{
public:
    explicit AmqpPublisher(AmqpSettings settings);
    ~AmqpPublisher(); //!< calls close()
    Q_DISABLE_COPY_MOVE(AmqpPublisher)

    void connectAhead(); //!< for a publish() that is about to come, which reports a failure
    /*! Succeeds once the message is confirmed and was not returned. Concurrent calls are pipelined in their order. A
        message is never sent twice; Error::mayHaveHappened is set unless the broker refused it or nothing was sent. */
    QCoro::Task<Result<void>> publish(Publication publication);
    void close();

private:
    std::shared_ptr<AmqpWorker> m_worker;
};

} // namespace dlo::rabbitmq
