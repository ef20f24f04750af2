// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbitpasses.h"

#include "brokers/rabbitmq/rabbitlease.h"
#include "brokers/rabbitmq/rabbitreader.h"

namespace dlo::rabbitmq {

RabbitPasses::RabbitPasses(std::shared_ptr<RabbitConnection> connection)
    : RabbitPasses(passServicesOf(std::move(connection)))
{ }

RabbitPasses::RabbitPasses(std::shared_ptr<PassServices> services)
    : m_queues(std::make_shared<QueueAccesses>(std::make_shared<PassContext>(std::move(services))))
{ }

RabbitPasses::~RabbitPasses()
{
    close();
}

std::shared_ptr<LetterReader> RabbitPasses::read(LetterQuery query, const QueueLookup &lookUp)
{
    return withLiveSources(makeRabbitReader(m_queues, std::move(query), lookUp), lookUp);
}

std::shared_ptr<Lease> RabbitPasses::lease()
{
    return makeRabbitLease(m_queues);
}

QCoro::Task<Unreleased> RabbitPasses::giveBack()
{
    std::vector<QCoro::Task<>> endings;
    for (const auto &access : m_queues->all())
        endings.push_back(access->giveBack());
    for (auto &ending : endings)
        co_await std::move(ending);
    co_return Unreleased(); // a broker that loses the connection takes everything back
}

QCoro::Task<> RabbitPasses::giveBack(const QString &queue)
{
    return m_queues->of(queue)->giveBack();
}

void RabbitPasses::close()
{
    const auto queues = m_queues; // a resumed caller may destroy this object
    queues->context()->close();
    for (const auto &access : queues->all())
        access->close();
}

} // namespace dlo::rabbitmq
