// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/amqpholder.h"

#include "brokers/rabbitmq/amqpholdsession.h"

namespace dlo::rabbitmq {

struct AmqpHolder::State
{
    struct Loss
    {
        std::mutex mutex;
        std::optional<Error> error;
    };

    //! Answers with what \a job returns.
    template <typename T, typename Job>
    QCoro::Task<Result<T>> call(Job job)
    {
        return AmqpWorker::call<T, AmqpHoldSession>(
            worker, [job = std::move(job)](AmqpHoldSession &session, AmqpWorker::Reply<T> reply) {
                session.answerCounts(); // they were requested first
                reply(job(session));
            });
    }

    std::shared_ptr<Loss> loss = std::make_shared<Loss>();
    std::shared_ptr<std::atomic<int>> frameLimit = std::make_shared<std::atomic<int>>(0);
    std::shared_ptr<AmqpWorker> worker;
};

AmqpHolder::AmqpHolder(AmqpSettings settings)
    : m_state(std::make_shared<State>())
{
    const auto reportLoss = [loss = m_state->loss](const std::optional<Error> &error) {
        const std::scoped_lock lock(loss->mutex);
        loss->error = error;
    };
    m_state->worker = std::make_shared<AmqpWorker>([settings = std::move(settings), reportLoss](AmqpControl &control) {
        return std::make_unique<AmqpHoldSession>(settings, control, reportLoss);
    });
}

AmqpHolder::~AmqpHolder()
{
    close();
}

QCoro::Task<Result<ServerFacts>> AmqpHolder::open()
{
    return m_state->call<ServerFacts>([](AmqpHoldSession &session) { return session.open(); });
}

void AmqpHolder::setTimeout(std::chrono::milliseconds timeout)
{
    m_state->call<void>([timeout](AmqpHoldSession &session) {
        session.setTimeout(timeout);
        return Result<void>();
    });
}

QCoro::Task<Result<QueueCounts>> AmqpHolder::counts(QString queue)
{
    return AmqpWorker::call<QueueCounts, AmqpHoldSession>(
        m_state->worker, [queue = std::move(queue)](AmqpHoldSession &session, AmqpWorker::Reply<QueueCounts> reply) {
            session.counts(queue, std::move(reply));
        });
}

QCoro::Task<Result<void>> AmqpHolder::checkWrite(QString exchange, QStringList routingKeys)
{
    return m_state->call<void>([exchange = std::move(exchange), keys = std::move(routingKeys)](
                                   AmqpHoldSession &session) { return session.checkWrite(exchange, keys); });
}

QCoro::Task<Result<std::vector<Delivery>>> AmqpHolder::take(TakeRequest request)
{
    return m_state->call<std::vector<Delivery>>(
        [request = std::move(request), limit = m_state->frameLimit](AmqpHoldSession &session) {
            auto taken = session.take(request);
            *limit = session.frameLimit();
            return taken;
        });
}

QCoro::Task<Result<void>> AmqpHolder::acknowledge(DeliveryTag tag)
{
    return AmqpWorker::call<void, AmqpHoldSession>(
        m_state->worker,
        [tag](AmqpHoldSession &session, AmqpWorker::Reply<void> reply) { session.acknowledge(tag, std::move(reply)); });
}

QCoro::Task<Result<RefusedCopies>> AmqpHolder::transact(std::vector<Publication> copies, std::vector<DeliveryTag> tags)
{
    auto job = [copies = std::move(copies), tags = std::move(tags)](AmqpHoldSession &session,
                                                                    AmqpWorker::Reply<RefusedCopies> reply) mutable {
        session.transact(std::move(copies), tags, std::move(reply));
    };
    return AmqpWorker::call<RefusedCopies, AmqpHoldSession>(m_state->worker, std::move(job));
}

int AmqpHolder::frameLimit() const
{
    return *m_state->frameLimit;
}

QCoro::Task<Result<void>> AmqpHolder::giveBack()
{
    return m_state->call<void>([](AmqpHoldSession &session) { return session.giveBack(); });
}

std::optional<Error> AmqpHolder::isLost() const
{
    const std::scoped_lock lock(m_state->loss->mutex);
    return m_state->loss->error;
}

void AmqpHolder::close()
{
    m_state->worker->close();
}

} // namespace dlo::rabbitmq
