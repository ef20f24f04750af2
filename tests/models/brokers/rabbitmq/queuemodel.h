// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/lease.h"
#include "brokers/rabbitmq/amqpcodec.h"
#include "brokers/rabbitmq/passservices.h"

#include <QCoroTimer>

#include <deque>
#include <map>

namespace dlo::test {

inline QCoro::Task<> nextTurn()
{
    co_await QCoro::sleepFor(std::chrono::milliseconds(0));
}

class MemoryRescueLog final : public RescueLog
{
public:
    bool writable = true;
    bool broken = false;
    std::map<qint64, QByteArray> entries; //!< the bodies that can still be restored
    std::vector<Outcome> failures;

    [[nodiscard]] bool mayRenew() const override { return writable; }
    // NOLINTNEXTLINE(performance-unnecessary-value-param)
    QCoro::Task<Result<qint64>> save(DeadLetter letter) override
    {
        co_await nextTurn();
        if (broken)
            co_return fail({.kind = ErrorKind::Unavailable});
        entries[++m_last] = letter.payload.bytes();
        co_return qint64{m_last};
    }
    QCoro::Task<> finish(qint64 id, Outcome outcome) override
    {
        if (outcome == Outcome::Renewed)
            entries.erase(id);
        else
            failures.push_back(outcome);
        co_return;
    }

private:
    qint64 m_last = 0;
};

//! One quorum queue, which drops a message that is returned more often than its limit allows.
class QueueModel final : public rabbitmq::PassServices
{
public:
    struct Stored
    {
        QByteArray body = {};
        int count = 0;
    };

    std::deque<Stored> ready;
    std::map<quint64, Stored> held;
    rabbitmq::QueueFacts settings{
        .name = QStringLiteral("dlq"), .type = rabbitmq::QueueType::Quorum, .deliveryLimit = 20};
    rabbitmq::PassLimits passLimits{.idle = std::chrono::minutes(1), .statisticsLag = std::chrono::milliseconds(24)};
    QVersionNumber serverVersion{4, 0, 5};
    std::shared_ptr<MemoryRescueLog> log = std::make_shared<MemoryRescueLog>();
    std::shared_ptr<DeliveryStore> store;
    std::optional<Error> noAmqp;
    std::optional<Error> publishError;
    std::optional<QString> alarmReason;
    std::function<void()> onTake;
    std::function<void(rabbitmq::QueueFacts &)> onFacts; //!< makes the statistics stale
    int countRequests = 0;
    bool mayDeclare = true;
    bool mayPublish = true;
    qint64 consumers = 0;
    qint64 heldByOthers = 0;
    int passes = 0;
    int dropped = 0;
    std::vector<int> steps;

    void fill(int number, int count = 0)
    {
        for (int i = 0; i < number; ++i)
            ready.push_back({QByteArray::number(i), count});
    }
    [[nodiscard]] QByteArrayList bodies() const
    {
        QByteArrayList all;
        for (const Stored &message : ready)
            all += message.body;
        return all;
    }
    void cutConnection()
    {
        requeue(true);
        ++m_cuts;
    }

    [[nodiscard]] rabbitmq::PassLimits limits() const override { return passLimits; }
    [[nodiscard]] QVersionNumber version() const override { return serverVersion; }
    [[nodiscard]] std::optional<Error> amqpError() const override { return noAmqp; }
    [[nodiscard]] FailureRules failureRules() const override { return {}; }
    [[nodiscard]] std::shared_ptr<RescueLog> rescues() const override { return log; }
    [[nodiscard]] std::shared_ptr<DeliveryStore> deliveryStore() const override { return store; }
    [[nodiscard]] std::shared_ptr<HandledMarks> marks() const override { return {}; }
    [[nodiscard]] std::shared_ptr<rabbitmq::Holder> newHolder(const QString & /*queue*/) override
    {
        ++passes;
        return std::make_shared<ModelHolder>(this);
    }

    // NOLINTBEGIN(performance-unnecessary-value-param)
    QCoro::Task<Result<rabbitmq::QueueFacts>> facts(QString /*queue*/) override
    {
        auto now = settings;
        now.ready = std::ssize(ready);
        now.unacknowledged = std::ssize(held) + heldByOthers;
        now.consumers = consumers;
        now.returned = serverVersion >= QVersionNumber(4, 3) ? 0 : std::ranges::count_if(ready, &Stored::count);
        if (onFacts)
            onFacts(now);
        co_return now;
    }
    QCoro::Task<Result<rabbitmq::QueueCounts>> counts(QString /*queue*/) override
    {
        ++countRequests;
        if (!mayDeclare)
            co_return fail({.kind = ErrorKind::Forbidden});
        const bool countsUs = settings.type == rabbitmq::QueueType::Quorum && !held.empty();
        co_return rabbitmq::QueueCounts{.ready = std::ssize(ready), .consumers = consumers + (countsUs ? 1 : 0)};
    }
    QCoro::Task<Result<std::optional<QString>>> alarm() override { co_return alarmReason; }
    QCoro::Task<rabbitmq::Topology> topology() override { co_return rabbitmq::Topology(); }
    QCoro::Task<Result<std::vector<rabbitmq::Delivery>>> get(QString /*queue*/, int count) override
    {
        auto deliveries = deliver(count);
        requeue(false);
        co_return deliveries;
    }
    QCoro::Task<Result<void>> publishCopy(QString /*queue*/, rabbitmq::AmqpMessage message) override
    {
        co_await nextTurn();
        if (publishError)
            co_return fail(*publishError);
        ready.push_back({message.body, 0});
        co_return {};
    }
    QCoro::Task<std::optional<bool>> mayPublishCopy(QString /*queue*/) override { co_return mayPublish; }
    // NOLINTEND(performance-unnecessary-value-param)

private:
    class ModelHolder final : public rabbitmq::Holder
    {
    public:
        explicit ModelHolder(QueueModel *queue)
            : m_queue(queue)
            , m_cuts(queue->m_cuts)
        { }
        QCoro::Task<Result<std::vector<rabbitmq::Delivery>>> take(int count, std::optional<qint64> /*offset*/) override
        {
            co_await nextTurn();
            m_queue->steps.push_back(count);
            if (m_queue->onTake)
                m_queue->onTake();
            if (const auto lost = isLost())
                co_return fail(*lost);
            co_return m_queue->deliver(count);
        }
        QCoro::Task<Result<void>> acknowledge(rabbitmq::DeliveryTag tag) override
        {
            co_await nextTurn();
            if (isLost() || m_queue->held.erase(tag.number) == 0)
                co_return fail(leaseLostError());
            co_return {};
        }
        QCoro::Task<Result<void>> giveBack() override
        {
            co_await nextTurn();
            m_queue->requeue(false);
            co_return {};
        }
        [[nodiscard]] std::optional<Error> isLost() const override
        {
            return m_cuts == m_queue->m_cuts ? std::nullopt : std::optional(Error{.kind = ErrorKind::Network});
        }

    private:
        QueueModel *m_queue;
        int m_cuts;
    };

    std::vector<rabbitmq::Delivery> deliver(int count)
    {
        std::vector<rabbitmq::Delivery> deliveries;
        for (; count > 0 && !ready.empty(); --count) {
            const Stored &stored = held[++m_lastTag] = ready.front();
            ready.pop_front();
            const rabbitmq::AmqpMessage message{.body = stored.body};
            deliveries.push_back({.tag = {1, m_lastTag},
                                  .message = message,
                                  .fingerprint = rabbitmq::fingerprintOf(message),
                                  .redelivered = stored.count > 0,
                                  .deliveryCount = stored.count});
        }
        return deliveries;
    }

    //! From 4.3 on a nack is free, but the count that a message brought along is still compared with the limit.
    void requeue(bool crashed)
    {
        const qint64 limit = settings.deliveryLimit.value_or(20);
        for (auto each = held.rbegin(); each != held.rend(); ++each) {
            each->second.count += crashed || serverVersion < QVersionNumber(4, 3) ? 1 : 0;
            if (limit >= 0 && each->second.count > limit)
                ++dropped;
            else
                ready.push_front(each->second);
        }
        held.clear();
    }

    quint64 m_lastTag = 0;
    int m_cuts = 0;
};

} // namespace dlo::test
