// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/amqppublisher.h"

#include "brokers/rabbitmq/amqppublishsession.h"

namespace dlo::rabbitmq {

AmqpPublisher::AmqpPublisher(AmqpSettings settings)
    : m_worker(std::make_shared<AmqpWorker>([settings = std::move(settings)](AmqpControl &control) {
        return std::make_unique<AmqpPublishSession>(settings, control);
    }))
{ }

AmqpPublisher::~AmqpPublisher()
{
    close();
}

QCoro::Task<Result<void>> AmqpPublisher::publish(Publication publication)
{
    return AmqpWorker::call<void, AmqpPublishSession>(
        m_worker, [publication = std::move(publication)](AmqpPublishSession &session, AmqpWorker::Reply<void> reply) {
            session.publish(publication, std::move(reply));
        });
}

void AmqpPublisher::connectAhead()
{
    AmqpWorker::call<void, AmqpPublishSession>(
        m_worker, [](AmqpPublishSession &session, AmqpWorker::Reply<void> reply) { reply(session.prepare()); });
}

void AmqpPublisher::close()
{
    m_worker->close();
}

} // namespace dlo::rabbitmq
