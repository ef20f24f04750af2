// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/passservices.h"

#include "brokers/rabbitmq/rabbitcatalogue.h"
#include "brokers/rabbitmq/rabbitconnection.h"
#include "brokers/rabbitmq/rabbitsender.h"
#include "base/core/turns.h"

namespace dlo::rabbitmq {

namespace {

class QueueHolder final : public Holder
{
public:
    QueueHolder(RabbitConnection &connection, const QString &queue)
        : m_queue(queue)
        , m_holding(connection.catalogue()->holding(queue))
        , m_amqp(connection.takeHolder(connection.settings.timeout))
    { }

    QCoro::Task<Result<std::vector<Delivery>>> take(int count, std::optional<qint64> streamOffset) override
    {
        return m_amqp->take(
            {.queue = m_queue, .count = count, .streamOffset = streamOffset, .keepsPlaces = m_keepsPlaces});
    }
    void setKeepsPlaces() override { m_keepsPlaces = true; }
    QCoro::Task<Result<void>> acknowledge(DeliveryTag tag) override { return m_amqp->acknowledge(tag); }
    QCoro::Task<Result<void>> giveBack() override { return m_amqp->giveBack(); }
    [[nodiscard]] std::optional<Error> isLost() const override { return m_amqp->isLost(); }
    [[nodiscard]] AmqpHolder *amqp() const override { return m_amqp.get(); }

private:
    QString m_queue;
    std::shared_ptr<void> m_holding;
    std::shared_ptr<AmqpHolder> m_amqp;
    bool m_keepsPlaces = false;
};

class ConnectionServices final : public PassServices
{
public:
    explicit ConnectionServices(std::shared_ptr<RabbitConnection> connection)
        : m_rabbit(std::move(connection))
    { }

    [[nodiscard]] QVersionNumber version() const override { return m_rabbit->version; }
    [[nodiscard]] std::optional<Error> amqpError() const override { return m_rabbit->amqpError; }
    [[nodiscard]] FailureRules failureRules() const override { return m_rabbit->failureRules(); }
    [[nodiscard]] std::shared_ptr<RescueLog> rescues() const override { return m_rabbit->rescues(); }
    [[nodiscard]] std::shared_ptr<DeliveryStore> deliveryStore() const override { return m_rabbit->deliveryStore(); }
    [[nodiscard]] std::shared_ptr<HandledMarks> marks() const override { return m_rabbit->marks; }
    [[nodiscard]] std::shared_ptr<RabbitConnection> connection() const override { return m_rabbit; }
    [[nodiscard]] std::shared_ptr<Holder> newHolder(const QString &queue) override
    {
        return std::make_shared<QueueHolder>(*m_rabbit, queue);
    }

    QCoro::Task<Result<QueueFacts>> facts(QString queue) override { return m_rabbit->facts(std::move(queue)); }
    QCoro::Task<Result<QueueCounts>> counts(QString queue) override { return m_rabbit->counts(std::move(queue)); }
    QCoro::Task<Result<std::optional<QString>>> alarm() override { return m_rabbit->management->alarm(); }
    QCoro::Task<Result<std::vector<Delivery>>> get(QString queue, int count) override
    {
        return m_rabbit->management->get(std::move(queue), count);
    }
    QCoro::Task<Result<void>> publishCopy(QString queue, AmqpMessage message) override
    {
        return publishRenewal(m_rabbit, std::move(queue), std::move(message));
    }
    QCoro::Task<QStringList> sourcesOf(QString queue) override
    {
        co_return (co_await m_rabbit->catalogue()->cachedQueue(std::move(queue))).value_or(Queue()).sources;
    }
    void noteRemoved(const QString &queue) override { m_rabbit->catalogue()->noteRemoved(queue, 1); }
    QCoro::Task<QStringList> readers(QString queue) override
    {
        if (!m_rabbit->hasManagement())
            co_return QStringList();
        co_return co_await m_rabbit->management->readers(queue);
    }
    QCoro::Task<Result<bool>> hasAmqp10Clients() override { return m_rabbit->hasAmqp10Clients(); }
    QCoro::Task<std::optional<bool>> mayPublishCopy(QString queue) override { return m_rabbit->mayWrite({}, {queue}); }
    [[nodiscard]] bool acceptsRisks() const override { return m_rabbit->acceptsReadRisks(); }
    QCoro::Task<Topology> topology() override
    {
        // Concurrent reads share one request, also if it fails.
        const quint64 reads = m_topologyReads;
        co_await Turns::enter(m_topologyTurns);
        if (reads == m_topologyReads && m_topologyExpiry.hasExpired() && m_rabbit->hasManagement()) {
            const auto read = co_await m_rabbit->management->topology();
            m_topology = read.value_or(Topology());
            m_topologyExpiry.setRemainingTime(std::chrono::seconds(read ? 10 : 0));
            ++m_topologyReads;
        }
        Turns::leave(m_topologyTurns);
        co_return Topology(m_topology);
    }

private:
    std::shared_ptr<RabbitConnection> m_rabbit;
    Topology m_topology;
    QDeadlineTimer m_topologyExpiry;
    std::shared_ptr<Turns> m_topologyTurns = std::make_shared<Turns>();
    quint64 m_topologyReads = 0;
};

} // namespace

QCoro::Task<LetterContext> PassServices::letterContext(QString queue, std::optional<int> deliveryLimit)
{
    const Topology routes = co_await topology();
    const QStringList sources = co_await sourcesOf(queue);
    co_return LetterContext{.queue = std::move(queue),
                            .deliveryLimit = deliveryLimit,
                            .rules = failureRules(),
                            .routedQueue = [routes](const QString &exchange,
                                                    const QString &key) { return routes.soleQueue(exchange, key); },
                            .sources = sources};
}

std::shared_ptr<PassServices> passServicesOf(std::shared_ptr<RabbitConnection> connection)
{
    return std::make_shared<ConnectionServices>(std::move(connection));
}

} // namespace dlo::rabbitmq
