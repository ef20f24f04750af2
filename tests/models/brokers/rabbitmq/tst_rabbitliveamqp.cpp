// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "amqplive.h"
#include "base/core/tlsfiles.h"

#include <QSslKey>
#include <QTemporaryFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::rabbitmq;
using namespace dlo::test;

class TestRabbitLiveAmqp : public QObject
{
    Q_OBJECT

    using QueueType = RabbitServer::QueueType;
    std::unique_ptr<RabbitServer> m_server;

    [[nodiscard]] AmqpSettings settings() const { return amqpSettingsOf(*m_server); }

    static QString outcomeOfOpen(const AmqpSettings &settings)
    {
        AmqpHolder holder(settings);
        return amqpOutcome(holder.open());
    }

    static QStringList publishAll(AmqpPublisher &publisher, const std::vector<Publication> &publications)
    {
        std::vector<QCoro::Task<Result<void>>> tasks;
        tasks.reserve(publications.size());
        for (const Publication &each : publications)
            tasks.push_back(publisher.publish(each));
        QStringList outcomes;
        for (auto &task : tasks)
            outcomes << amqpOutcome(std::move(task));
        return outcomes;
    }

private Q_SLOTS:
    void initTestCase()
    {
        m_server = std::make_unique<RabbitServer>();
        QVERIFY(m_server->isRunning());
    }

    void cleanupTestCase() { m_server.reset(); }

    void logsIn()
    {
        AmqpHolder holder(settings());
        const auto facts = await(holder.open());
        QVERIFY(facts);
        QVERIFY(facts->version.startsWith("4."_L1));
        QVERIFY(!facts->clusterName.isEmpty());

        AmqpSettings wrong = settings();
        wrong.password = Secret("wrong");
        QCOMPARE(outcomeOfOpen(wrong), amqperror::loginRefused);
        wrong = settings();
        wrong.vhost += "-missing"_L1;
        QCOMPARE(outcomeOfOpen(wrong), amqperror::vhostRefused);
    }

    void verifiesTls()
    {
        AmqpSettings tls = settings();
        tls.encrypted = true;
        tls.port = m_server->port(u"amqpsPort");
        QCOMPARE(outcomeOfOpen(tls), amqperror::tlsUntrusted);
        tls.tls.caFile = m_server->setting(u"otherCaCertificate");
        QCOMPARE(outcomeOfOpen(tls), amqperror::tlsUntrusted);
        tls.tls.caFile = m_server->setting(u"caCertificate");
        // "127.1" is the same address under a name that the certificate does not have.
        tls.host = u"127.1"_s;
        QCOMPARE(outcomeOfOpen(tls), amqperror::tlsHostName);
        for (const QString &host : {u"localhost"_s, u"127.0.0.1"_s}) {
            tls.host = host;
            QCOMPARE(outcomeOfOpen(tls), "ok"_L1);
        }

        tls.user.clear();
        tls.password = {};
        QCOMPARE(outcomeOfOpen(tls), amqperror::loginRefused);
        tls.tls.clientCertificateFile = m_server->setting(u"clientCertificate");
        tls.tls.clientKeyFile = m_server->setting(u"clientKey");
        QCOMPARE(outcomeOfOpen(tls), "ok"_L1);
        QTemporaryFile lockedKey;
        QVERIFY(lockedKey.open());
        lockedKey.write(loadTls(tls.tls).value().privateKey().toPem("passphrase"));
        lockedKey.close();
        tls.tls.clientKeyFile = lockedKey.fileName();
        tls.tls.clientKeyPassphrase = Secret("wrong");
        QCOMPARE(outcomeOfOpen(tls), "tls-file"_L1);
        tls.tls.clientKeyPassphrase = Secret("passphrase");
        m_server->declareQueue(u"tls"_s);
        const QByteArray body(600'000, 'x');
        AmqpPublisher publisher(tls);
        QCOMPARE(amqpOutcome(publisher.publish({.routingKey = u"tls"_s, .message = {.body = body}})), "ok"_L1);
        AmqpHolder holder(tls);
        const auto taken = amqpTake(holder, {.queue = u"tls"_s});
        QCOMPARE(taken.size(), 1U);
        QCOMPARE(taken[0].message.body, body);
    }

    void takesAcknowledgesAndGivesBack_data()
    {
        QTest::addColumn<bool>("isQuorum");
        QTest::newRow("classic") << false;
        QTest::newRow("quorum") << true;
    }

    void takesAcknowledgesAndGivesBack()
    {
        QFETCH(bool, isQuorum);
        const QString queue = QString::fromLatin1(QTest::currentDataTag());
        m_server->declareQueue(queue, isQuorum ? QueueType::Quorum : QueueType::Classic);
        m_server->publish(queue, RabbitServer::numbered(250));
        AmqpHolder holder(settings());
        std::vector<Delivery> all;
        for (const auto &[count, expected] : {std::pair(1, 1), {100, 100}, {1000, 149}, {1000, 0}}) {
            const auto taken = amqpTake(holder, {.queue = queue, .count = count});
            QCOMPARE(std::ssize(taken), expected);
            all.insert(all.end(), taken.begin(), taken.end());
        }
        QCOMPARE(amqpOutcome(holder.counts(u"missing"_s)), amqperror::notFound);
        // Concurrent counts share a round trip, and one that fails does not affect the others.
        const QString other = queue + u"-other"_s;
        m_server->declareQueue(other, QueueType::Classic);
        m_server->publish(other, RabbitServer::numbered(3));
        for (const auto &names : {QStringList{queue, other, queue, other}, {other, queue, u"missing"_s, other}}) {
            std::vector<QCoro::Task<Result<QueueCounts>>> counts;
            std::ranges::transform(names, std::back_inserter(counts), std::bind_front(&AmqpHolder::counts, &holder));
            const QHash<QString, qint64> ready{{queue, 0}, {other, 3}};
            for (size_t index = 0; const QString &name : names)
                QCOMPARE(await(std::move(counts[index++])).value_or(QueueCounts{-1}).ready, ready.value(name, -1));
        }
        QVERIFY(!holder.isLost());

        QByteArrayList kept;
        std::vector<QCoro::Task<Result<void>>> acknowledgements;
        for (std::size_t index = 0; index < all.size(); ++index) {
            if (index % 5 == 0)
                acknowledgements.push_back(holder.acknowledge(all[index].tag));
            else
                kept << all[index].message.body;
        }
        for (auto &task : acknowledgements)
            QCOMPARE(amqpOutcome(std::move(task)), "ok"_L1);
        QCOMPARE(amqpOutcome(holder.acknowledge(all[5].tag)), "lease-lost"_L1);
        QVERIFY(await(holder.giveBack()));
        QCOMPARE(m_server->bodies(queue), kept);

        // The same channel and broker tag as all[0], on another message.
        QCOMPARE(amqpTake(holder, {.queue = queue}).size(), 1U);
        QCOMPARE(amqpOutcome(holder.acknowledge(all[0].tag)), "lease-lost"_L1);
        holder.close();
        QTRY_COMPARE(m_server->ready(queue), 200);
    }

    void readsAStreamFromAnOffset()
    {
        m_server->declareQueue(u"stream"_s, QueueType::Stream);
        m_server->publish(u"stream"_s, RabbitServer::numbered(30));
        AmqpHolder holder(settings());
        const auto first = amqpTake(holder, {.queue = u"stream"_s, .count = 10, .streamOffset = 0});
        QCOMPARE(first.size(), 10U);
        QCOMPARE(first.back().streamOffset, 9);
        const auto rest = amqpTake(holder, {.queue = u"stream"_s, .count = 100, .streamOffset = 10});
        QCOMPARE(rest.size(), 20U);
        QCOMPARE(rest.front().streamOffset, 10);
    }

    void readsHeadersLargerThanAFrame()
    {
        m_server->declareDlq(u"big"_s, u"big.dlq"_s);
        const QString trace(130'950, u'x');
        m_server->deadLetter(u"big"_s, u"big.dlq"_s,
                             {{.body = "a"}, {.body = "b", .headers = {{u"trace"_s, trace}}}, {.body = "c"}});
        AmqpHolder holder(settings());
        const auto taken = amqpTake(holder, {.queue = u"big.dlq"_s, .count = 10});
        QCOMPARE(taken.size(), 3U);
        QVERIFY(
            std::ranges::contains(taken[1].message.headers, Header{u"trace"_s, headertype::string, trace.toUtf8()}));

        std::vector<Publication> copies;
        copies.reserve(taken.size());
        for (const Delivery &each : taken)
            copies.push_back({.routingKey = u"big"_s, .message = each.message});
        AmqpPublisher publisher(settings());
        QCOMPARE(publishAll(publisher, copies), QStringList({u"ok"_s, amqperror::headersTooLarge, u"ok"_s}));
        QCOMPARE(m_server->bodies(u"big"_s), QByteArrayList({"a", "c"}));
    }

    void namesWhyMessagesWereLost_data()
    {
        QTest::addColumn<QString>("code");
        for (const auto code : {amqperror::connectionForced, amqperror::queueDeleted, amqperror::consumerTimeout})
            QTest::newRow(code.data()) << QString(code);
    }

    void namesWhyMessagesWereLost()
    {
        QFETCH(QString, code);
        m_server->declareQueue(code);
        m_server->publish(code, RabbitServer::numbered(2));
        AmqpHolder holder(settings());
        const auto taken = amqpTake(holder, {.queue = code});
        QCOMPARE(taken.size(), 1U);
        if (code == amqperror::connectionForced)
            m_server->closeConnections();
        else if (code == amqperror::queueDeleted)
            m_server->deleteQueue(code);
        else
            m_server->setPolicy(code, code, {{u"consumer-timeout"_s, 1}});

        QTRY_VERIFY(holder.isLost());
        QCOMPARE(holder.isLost().value_or(Error()).code, code);
        QCOMPARE(amqpOutcome(holder.acknowledge(taken[0].tag)), "lease-lost"_L1);
        QCOMPARE(amqpOutcome(holder.take({.queue = code})), code);
        QVERIFY(await(holder.giveBack()));
        QVERIFY(!holder.isLost());
        QVERIFY(await(holder.open()));
        if (code != amqperror::queueDeleted)
            QTRY_COMPARE(m_server->ready(code), 2);
    }

    void aQueueThatDeliversElsewhereIsNotEmpty()
    {
        m_server->declareQueue(u"single"_s, QueueType::Classic, {{u"x-single-active-consumer"_s, true}});
        m_server->publish(u"single"_s, RabbitServer::numbered(3));
        m_server->startConsumer(u"single"_s);
        AmqpSettings impatient = settings();
        impatient.timeout = amqpShortestTimeout;
        AmqpHolder holder(impatient);
        QCOMPARE(amqpOutcome(holder.take({.queue = u"single"_s})), amqperror::notDelivering);
        m_server->stopConsumers();
    }

    void blamesTheRightPublish()
    {
        m_server->declareQueue(u"work"_s);
        m_server->declareQueue(u"full"_s, QueueType::Classic,
                               {{u"x-max-length"_s, 0}, {u"x-overflow"_s, u"reject-publish"_s}});
        const Publication good{.routingKey = u"work"_s, .message = {.body = "same"}};
        const auto with = [&good](const QString &name, QLatin1StringView type) {
            Publication changed = good;
            changed.message.headers.push_back({name, type, "other"});
            return changed;
        };
        const std::vector<std::pair<Publication, QString>> faults{
            {{.routingKey = u"nowhere"_s, .message = good.message}, amqperror::unroutable},
            {{.routingKey = u"full"_s, .message = good.message}, amqperror::nacked},
            {{.exchange = u"missing"_s, .routingKey = u"work"_s}, amqperror::notFound},
            {with(u"user_id"_s, headertype::property), amqperror::refused},
            {with(u"expiration"_s, headertype::property), amqperror::refused},
            {with(u"CC"_s, headertype::string), amqperror::refused},
            {{.routingKey = u"work"_s, .message = {.body = QByteArray((16 << 20) + 1, 'x')}}, amqperror::bodyTooLarge}};
        std::vector<Publication> publications{good};
        QStringList expected{u"ok"_s};
        for (const auto &[fault, code] : faults) {
            publications.insert(publications.end(), {fault, good, good});
            expected << code << u"ok"_s << u"ok"_s;
        }
        AmqpPublisher publisher(settings());
        QCOMPARE(publishAll(publisher, publications), expected);
        QCOMPARE(m_server->ready(u"work"_s), expected.count(u"ok"_s));
    }

    void tellsReturnsApartByTheirHeaders()
    {
        m_server->declareQueue(u"copied"_s);
        const Publication lost{.routingKey = u"nowhere"_s, .message = {.body = "same"}};
        Publication copied = lost;
        copied.message.headers.push_back({u"CC"_s, headertype::array, "[\"copied\"]"});
        std::vector<Publication> publications;
        QStringList expected;
        for (int round = 0; round < 20; ++round) {
            publications.insert(publications.end(), {copied, lost});
            expected << u"ok"_s << amqperror::unroutable;
        }
        AmqpPublisher publisher(settings());
        QCOMPARE(publishAll(publisher, publications), expected);
        QCOMPARE(m_server->ready(u"copied"_s), 20);
    }

    void reportsMissingPermissions()
    {
        RabbitServer server;
        server.declareQueue(u"dlq"_s);
        server.publish(u"dlq"_s, RabbitServer::numbered(1));
        server.setPermissions(u"^$"_s, u"^$"_s, u"^$"_s);
        AmqpHolder holder(amqpSettingsOf(server));
        QCOMPARE(amqpOutcome(holder.take({.queue = u"dlq"_s})), amqperror::accessRefused);
        QVERIFY(!holder.isLost());
        AmqpPublisher publisher(amqpSettingsOf(server));
        QCOMPARE(publishAll(publisher, std::vector<Publication>(3, {.routingKey = u"dlq"_s})),
                 QStringList(3, amqperror::accessRefused));
        QCOMPARE(server.ready(u"dlq"_s), 1);
    }
};

QTEST_GUILESS_MAIN(TestRabbitLiveAmqp)
#include "tst_rabbitliveamqp.moc"
