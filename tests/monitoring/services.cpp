// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/services.h"

#include "models/brokers/ezgh/ezghpractice.h"
#include "monitoring/queenworker.h"
#include "practice/practicebroker.h"
#include "support/kafkaserver.h"
#include "support/queentenant.h"
#include "support/rabbitserver.h"
#include "support/sqsstub.h"

#include <QDateTime>

#include <map>
#include <ranges>

namespace dlo::test::monitoring {

namespace {

const QString partition = u"p1"_s;

void blockQueen(const Service &service, const std::function<void()> &during)
{
    QueenWorker worker(service.endpoint, service.queue);
    worker.push(1);
    worker.receive(service.blockableGroup);
    worker.awaitLag();
    during();
    worker.complete(service.blockableGroup);
}

class PracticeQueen final : public Service
{
public:
    explicit PracticeQueen(practice::Profile profile)
        : m_server({.profile = profile, .letters = 0, .consumers = false})
    {
        if (!m_server.start())
            qFatal("the practice broker does not start");
        endpoint = {.kind = u"queen"_s, .url = m_server.url()};
        dlq = queue = u"monitored"_s;
        blockableGroup = consumerGroup;
    }
    void block(const std::function<void()> &during) override { blockQueen(*this, during); }
    void failNew(int count, const QString &error, const QString &group) override
    {
        for (int i = 0; i < count; ++i)
            m_server.addDeadLetter(queue, partition, group, nextId(), nextPayload(), error);
    }
    void processCopies() override { m_consumed = std::ssize(m_server.messages(queue)); }
    void failCopies(const QString &error) override
    {
        for (const auto &copy : m_server.messages(queue) | std::views::drop(m_consumed))
            m_server.addDeadLetter(queue, partition, consumerGroup, copy.transactionId, copy.payload, error);
        processCopies();
    }

private:
    practice::PracticeBroker m_server;
    qsizetype m_consumed = 0;
};

class RealQueen final : public Service
{
public:
    RealQueen()
    {
        endpoint = m_tenant.endpoint();
        // Queen's metrics add up all tenants' queues of one name, so another test could make an old count look current.
        queue += u'-' + endpoint.options.value(u"tenant"_s);
        dlq = queue;
        blockableGroup = consumerGroup;
    }
    void block(const std::function<void()> &during) override { blockQueen(*this, during); }
    void failNew(int count, const QString &error, const QString &group) override
    {
        for (int i = 0; i < count; ++i)
            m_tenant.addDeadLetter(queue, partition, nextId(), nextPayload(), {group}, error);
    }
    void processCopies() override { m_tenant.drain(queue, partition, consumerGroup); }
    void failCopies(const QString &error) override { m_tenant.drain(queue, partition, consumerGroup, error); }

private:
    QueenTenant m_tenant;
};

class RealRabbit final : public Service
{
public:
    RealRabbit()
    {
        m_server.declareDlq(queue, dlq);
        endpoint = m_server.endpoint();
    }
    void failNew(int count, const QString &error, const QString &) override
    {
        std::vector<RabbitMessage> messages(size_t(count),
                                            {.headers = {{u"ErrorMessage"_s, error}},
                                             .properties = {{u"timestamp"_s, QDateTime::currentSecsSinceEpoch()}}});
        for (RabbitMessage &message : messages)
            message.body = nextPayload();
        m_server.deadLetter(queue, dlq, messages);
    }
    void processCopies() override { m_server.take(queue); }
    void failCopies(const QString &) override { m_server.rejectAll(queue, dlq); }
    void awaitCounts() override { m_server.awaitStatistics(dlq); }

private:
    RabbitServer m_server;
};

class RealKafka final : public Service
{
public:
    RealKafka()
    {
        queue = m_server.name(queue);
        dlq = m_server.name(dlq);
        m_server.createTopic(queue);
        m_server.createTopic(dlq);
        m_server.commit(m_server.name(consumerGroup), queue, 0, 0);
        // A rule for the whole connection must not see the topics of other tests.
        m_server.allow(m_server.prefix(), {u"READ"_s, u"WRITE"_s, u"DESCRIBE_CONFIGS"_s});
        m_server.allow(m_server.prefix(), {u"DESCRIBE"_s}, u"GROUP"_s);
        endpoint = m_server.restrictedEndpoint();
        blockableGroup = m_server.name(consumerGroup);
    }
    void block(const std::function<void()> &during) override
    {
        m_server.produce(queue, KafkaServer::numbered(1));
        m_server.startConsumer(blockableGroup, queue);
        during();
        m_server.stopConsumers();
        processCopies();
    }
    void failNew(int count, const QString &error, const QString &) override
    {
        std::vector<kafka::Record> records{size_t(count)};
        for (kafka::Record &record : records)
            record.value = nextPayload();
        deadLetter(records, error);
    }
    void processCopies() override
    {
        m_consumed = std::ssize(m_server.records(queue));
        m_server.commit(m_server.name(consumerGroup), queue, 0, m_consumed);
    }
    void failCopies(const QString &error) override
    {
        const auto records = m_server.records(queue);
        deadLetter({records.begin() + m_consumed, records.end()}, error);
        processCopies();
    }

private:
    void deadLetter(std::vector<kafka::Record> records, const QString &error)
    {
        for (kafka::Record &record : records) {
            record.timestamp.reset();
            record.headers.push_back({"kafka_dlt-original-topic", queue.toUtf8()});
            record.headers.push_back({"kafka_dlt-exception-message", error.toUtf8()});
        }
        m_server.produce(dlq, records);
    }

    KafkaServer m_server;
    qsizetype m_consumed = 0;
};

//! Its counts alternate between the present one and that of a minute ago.
class LateSqs final : public Service
{
public:
    LateSqs()
    {
        m_server.add(queue, dlq);
        m_server.add(dlq);
        m_server.before = [this](const SqsStub::Request &request) {
            if (request.operation != u"StartMessageMoveTask")
                return;
            m_server.queue(queue).messages = std::exchange(m_server.queue(dlq).messages, {});
            const QJsonObject task{{u"TaskHandle"_s, u"task-1"_s},
                                   {u"Status"_s, u"COMPLETED"_s},
                                   {u"SourceArn"_s, SqsStub::arn(dlq)},
                                   {u"StartedTimestamp"_s, QDateTime::currentMSecsSinceEpoch()}};
            m_server.moves = {{u"Results"_s, QJsonArray{task}}};
        };
        endpoint = {.kind = u"sqs"_s,
                    .url = m_server.url(),
                    .credential
                    = {.kind = CredentialKind::AccessKey, .user = u"AKIDEXAMPLE"_s, .secret = Secret("secret-key")}};
    }
    void failNew(int count, const QString &error, const QString &) override
    {
        for (int i = 0; i < count; ++i)
            deadLetter({.id = u"failed-"_s + nextId(), .body = QString::fromUtf8(nextPayload())}, error);
    }
    void processCopies() override { m_server.queue(queue).messages.clear(); }
    void failCopies(const QString &error) override
    {
        for (const auto &copy : std::exchange(m_server.queue(queue).messages, {}))
            deadLetter(copy, error);
    }
    void beginPoll(EpochMs now) override
    {
        m_counts[now] = std::ssize(m_server.queue(dlq).messages);
        const qsizetype count = m_counts.lower_bound(m_counts.size() % 2 == 0 ? now : now - 65'000)->second;
        m_server.queue(dlq).attributes = {{u"ApproximateNumberOfMessages"_s, QString::number(count)},
                                          {u"ApproximateNumberOfMessagesNotVisible"_s, u"0"_s}};
    }
    void endPoll() override { m_server.queue(dlq).attributes = {}; }

private:
    void deadLetter(SqsStub::Message message, const QString &error)
    {
        message.attributes[u"ErrorMessage"] = QJsonObject{{u"DataType"_s, u"String"_s}, {u"StringValue"_s, error}};
        message.source = SqsStub::arn(queue);
        message.sentAt = QDateTime::currentMSecsSinceEpoch();
        m_server.queue(dlq).messages.push_back(std::move(message));
    }

    SqsStub m_server;
    std::map<EpochMs, qsizetype> m_counts;
};

class Ezgh final : public Service
{
public:
    Ezgh()
    {
        if (!m_server.start())
            qFatal("the practice broker does not start");
        dlq = QString::fromLatin1(practice::ezghnames::dead);
        endpoint = {.kind = u"ezgh"_s,
                    .url = m_server.url(),
                    .credential = {.kind = CredentialKind::ApiKey, .secret = Secret(practice::ezghKey)},
                    .options = everythingConfirmed};
    }
    void failNew(int count, const QString &error, const QString &) override
    {
        m_ahead += 1000; // its failure times are whole seconds
        m_server.with([&](practice::EzghWorld &world) {
            for (int i = 0; i < count; ++i)
                world.send(source(world), {.body = nextPayload(), .attributes = {{"ErrorMessage", error.toUtf8()}}});
        });
        failCopies(error);
    }
    void processCopies() override
    {
        m_server.with([](practice::EzghWorld &world) { world.purge(source(world)); });
    }
    void failCopies(const QString &) override
    {
        m_server.with([](practice::EzghWorld &world) {
            while (!source(world).messages.empty())
                world.bury(source(world), source(world).messages.begin()->first);
        });
    }
    void awaitCounts() override { m_ahead += 30'000; } // which also releases what a redrive has received and left
    void shareClock(Broker &client) override
    {
        static_cast<ezgh::EzghClient &>(client).setClock(
            {.now = [this] { return std::chrono::milliseconds(now()); }, .wait = std::bind_front(&Ezgh::pass, this)});
    }

private:
    [[nodiscard]] EpochMs now() const { return QDateTime::currentMSecsSinceEpoch() + m_ahead; }
    QCoro::Task<bool> pass(std::chrono::milliseconds duration)
    {
        m_ahead += duration.count();
        co_return true;
    }
    static practice::EzghQueue &source(practice::EzghWorld &world) { return *world.named(practice::ezghnames::orders); }

    std::atomic<qint64> m_ahead = 0;
    practice::PracticeEzgh m_server{{.service = practice::Service::EzghNested, .letters = 0, .consumers = false},
                                    [this] { return now(); }};
};

template <typename Kind, auto... arguments>
std::unique_ptr<Service> make()
{
    return std::make_unique<Kind>(arguments...);
}

} // namespace

const std::vector<ServiceRow> &serviceRows()
{
    using enum practice::Profile;
    static const std::vector<ServiceRow> rows{
        {"queen", u"queen"_s, "DLO_TEST_QUEEN", make<RealQueen>},
        {"rabbitmq", u"rabbitmq"_s, "DLO_TEST_RABBITMQ", make<RealRabbit>},
        {"kafka", u"kafka"_s, "DLO_TEST_KAFKA", make<RealKafka>},
        {"queen-0.15", u"queen"_s, {}, make<PracticeQueen, Cpp015>},
        {"queen-1.6", u"queen"_s, {}, make<PracticeQueen, Pg16>},
        {"queen-2", u"queen"_s, {}, make<PracticeQueen, Raft2>},
        {"sqs", u"sqs"_s, {}, make<LateSqs>},
        {"ezgh", u"ezgh"_s, {}, make<Ezgh>},
    };
    return rows;
}

} // namespace dlo::test::monitoring
