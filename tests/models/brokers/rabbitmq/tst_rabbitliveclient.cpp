// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/broker.h"
#include "brokers/rabbitmq/amqperrors.h"
#include "brokers/rabbitmq/rabbitaddress.h"
#include "brokers/rabbitmq/rabbitdescriptor.h"
#include "brokers/rabbitmq/rabbiterrortext.h"
#include "support/await.h"
#include "support/rabbitserver.h"

#include <QSignalSpy>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::rabbitmq;
using dlo::test::await;
using dlo::test::RabbitServer;

namespace {

//! A port that hangs up, until forwardTo() connects it to a port of the test server.
class BlockedPort : public QTcpServer
{
public:
    BlockedPort()
    {
        listen(QHostAddress::LocalHost);
        connect(this, &QTcpServer::pendingConnectionAvailable, this, [this] { serve(nextPendingConnection()); });
    }
    void forwardTo(quint16 port) { m_target = port; }

private:
    void serve(QTcpSocket *client) const
    {
        if (m_target == 0) {
            client->abort();
            return;
        }
        auto *server = new QTcpSocket(client);
        server->connectToHost(QHostAddress::LocalHost, m_target);
        for (const auto &[from, to] : {std::pair{client, server}, std::pair{server, client}})
            connect(from, &QTcpSocket::readyRead, to, [from, to] { to->write(from->readAll()); });
    }

    quint16 m_target = 0;
};

} // namespace

class TestRabbitLiveClient : public QObject
{
    Q_OBJECT

    std::unique_ptr<RabbitServer> m_server;
    BrokerEndpoint m_endpoint;
    std::unique_ptr<Broker> m_broker;

    Result<BrokerInfo> probe()
    {
        m_broker = makeBroker(m_endpoint).value();
        return await(m_broker->probe());
    }
    [[nodiscard]] Reason reason(Ability ability) const { return m_broker->info().capabilities.can(ability).reason; }
    [[nodiscard]] Limitation outage() const
    {
        const Limitation *found = m_broker->info().outage();
        return found ? *found : Limitation();
    }
    qint64 depth()
    {
        const auto readings = await(m_broker->depth());
        return readings && readings->size() == 1 ? readings->front().depth.value_or(-1) : -1;
    }
    static QString explained(const Error &error)
    {
        const auto text = descriptor().explain(error, [](const QString &plain) { return plain; });
        return text ? text->what + u' ' + text->next : error.code.text();
    }

private Q_SLOTS:
    void init()
    {
        m_server = std::make_unique<RabbitServer>();
        QVERIFY(m_server->isRunning());
        m_endpoint = m_server->endpoint();
        m_server->declareDlq(u"work"_s, u"dlq"_s);
        m_server->deadLetter(u"work"_s, u"dlq"_s, RabbitServer::numbered(3));
    }
    void cleanup()
    {
        m_broker.reset();
        m_server.reset();
    }

    void bothPortsOverTls()
    {
        m_endpoint = m_server->tlsEndpoint();
        QVERIFY(probe());
        QVERIFY(m_broker->info().limitations.empty());
        QVERIFY(m_broker->info().version.startsWith(u"4."_s));
    }

    void aClientCertificateLogsInOverAmqp()
    {
        m_endpoint = m_server->tlsEndpoint();
        m_endpoint.credential = {};
        m_endpoint.tls.clientCertificateFile = m_server->setting(u"clientCertificate");
        m_endpoint.tls.clientKeyFile = m_server->setting(u"clientKey");
        const auto info = probe();
        QVERIFY2(info, qPrintable(explained(info.error_or(Error()))));
        QCOMPARE(outage().cause.value_or(Error()).code, clienterror::managementNeedsPassword);
        QVERIFY(await(m_broker->push({.to = {.queue = u"work"_s}, .transactionId = u"1"_s, .payload = "a"})));
        QCOMPARE(m_server->ready(u"work"_s), 1);
    }

    void aWrongPassword()
    {
        m_endpoint.credential.secret = Secret("wrong");
        const Error error = probe().error_or(Error());
        QCOMPARE(error.kind, ErrorKind::Auth);
        QCOMPARE(error.code, amqperror::loginRefused);
    }

    void aWrongVhostListsTheOthers()
    {
        m_endpoint.url.setPath(u"/missing"_s);
        const Error error = probe().error_or(Error());
        QCOMPARE(error.code, clienterror::unknownVhost);
        QVERIFY(explained(error).contains(u": "_s + m_server->vhost()));
    }

    void aMissingPermissionIsNamed()
    {
        m_server->setPermissions(u".*"_s, u".*"_s, u"^work$"_s);
        QVERIFY(probe());
        const QString expected = u"“read” permission on queue dlq"_s;
        const auto reader = m_broker->read({.queue = u"dlq"_s}, ReadAhead::None);
        QString text = explained(await(reader->next()).error_or(Error()));
        QVERIFY2(text.contains(expected), qPrintable(text));
        text = explained(await(m_broker->purger()->purge(u"dlq"_s, {})).error_or(Error()));
        QVERIFY2(text.contains(u"permission"_s), qPrintable(text));
        QCOMPARE(m_server->ready(u"dlq"_s), 3);
    }

    void withoutTheManagementApi()
    {
        BlockedPort port;
        m_endpoint.options.insert(managementUrlOption, u"http://127.0.0.1:%1"_s.arg(port.serverPort()));
        setDeadLetterMarks(m_endpoint.options, {{u"dlq"_s, {}}});
        QVERIFY(probe());
        QCOMPARE(outage().effect.code, clienterror::amqpOnly);
        QCOMPARE(reason(Ability::ListQueues), Reason::NoManagementApi);
        QCOMPARE(await(m_broker->queues()).value().size(), 1U);
        QCOMPARE(depth(), 3);
        m_server->closeConnections();
        QCOMPARE(depth(), 3);
        QVERIFY(!await(m_broker->purger()->purge(u"dlq"_s, {})));
        const auto unasked = m_broker->read({.queue = u"dlq"_s}, ReadAhead::None);
        QVERIFY(!await(unasked->next()));
        QVERIFY(!m_server->peek(u"dlq"_s).at(0).redelivered);
        const auto asked = m_broker->read({.queue = u"dlq"_s, .whateverItDoes = true}, ReadAhead::None);
        QCOMPARE(await(asked->next()).value().letters.size(), 3U);

        port.forwardTo(m_server->port(u"httpPort"));
        const QSignalSpy changed(m_broker.get(), &Broker::infoChanged);
        QVERIFY(await(m_broker->probe()));
        QCOMPARE(changed.size(), 1);
        QVERIFY(!m_broker->info().outage());
        QCOMPARE(await(m_broker->queues()).value().size(), 2U);
    }

    void withoutAmqp()
    {
        m_server->declareQueue(u"limited"_s, RabbitServer::QueueType::Quorum);
        m_server->publish(u"limited"_s, RabbitServer::numbered(1));
        m_server->spendDeliveries(u"limited"_s, 20);
        m_server->awaitStatistics(u"limited"_s);
        m_server->awaitStatistics(u"dlq"_s);
        BlockedPort port;
        m_endpoint.url.setPort(port.serverPort());
        QVERIFY(probe());
        QCOMPARE(outage().effect.code, clienterror::managementOnly);
        QCOMPARE(reason(Ability::Remove), Reason::NoMessagingPort);
        QCOMPARE(depth(), 3);
        const auto safe = m_broker->read({.queue = u"dlq"_s}, ReadAhead::None);
        const auto letters = await(safe->next()).value().letters;
        QCOMPARE(letters.size(), 3U);
        const auto lease = m_broker->lease();
        QVERIFY(!await(lease->settle(letters.front())));
        const auto unsafe = m_broker->read({.queue = u"limited"_s}, ReadAhead::None);
        QVERIFY(!await(unsafe->next()));
        QCOMPARE(m_server->ready(u"limited"_s), 1);
        QTRY_COMPARE(m_server->ready(u"dlq"_s), 3);
        QVERIFY(await(m_broker->purger()->purge(u"dlq"_s, {})));
        QCOMPARE(m_server->ready(u"dlq"_s), 0);

        port.forwardTo(m_server->port(u"amqpPort"));
        QVERIFY(await(m_broker->probe()));
        QVERIFY(await(m_broker->push({.to = {.queue = u"work"_s}, .transactionId = u"1"_s, .payload = "a"})));
        QCOMPARE(m_server->ready(u"work"_s), 1);
    }

    void aPurgeTakesOnlyTheReadyMessagesOfThatQueue()
    {
        m_server->declareQueue(u"dlq/ #?%2F"_s);
        m_server->publish(u"dlq/ #?%2F"_s, RabbitServer::numbered(2));
        m_server->declareQueue(u"log"_s, RabbitServer::QueueType::Stream);
        QVERIFY(probe());
        Purger *purger = m_broker->purger();
        QCOMPARE(await(purger->purge(u"log"_s, {})).error_or(Error()).code, clienterror::streamPurge);
        QCOMPARE(await(purger->purge(u"DLQ"_s, {})).error_or(Error()).kind, ErrorKind::NotFound);
        QCOMPARE(await(purger->purge({}, {})).error_or(Error()).code, u"empty-name"_s);
        QVERIFY(await(purger->purge(u"dlq/ #?%2F"_s, {})));
        QCOMPARE(m_server->ready(u"dlq/ #?%2F"_s), 0);
        QCOMPARE(m_server->ready(u"dlq"_s), 3);
        m_server->startConsumer(u"dlq"_s);
        QTRY_COMPARE(m_server->ready(u"dlq"_s), 2);
        QCOMPARE(await(purger->purge(u"dlq"_s, {})).error_or(Error()).code, clienterror::purgeHasConsumers);
        QCOMPARE(m_server->ready(u"dlq"_s), 2);
        m_broker->setDeadLetterMarks({{u"dlq"_s, {}}});
        QVERIFY(await(purger->purge(u"dlq"_s, {})));
        m_server->stopConsumers();
        QTRY_COMPARE(m_server->ready(u"dlq"_s), 1);
    }

    void closingCancelsAProbe()
    {
        m_broker = makeBroker(m_endpoint).value();
        auto probing = m_broker->probe();
        m_broker.reset();
        QVERIFY(probing.isReady());
        QCOMPARE(await(std::move(probing)).error_or(Error()).kind, ErrorKind::Cancelled);
    }
};

QTEST_GUILESS_MAIN(TestRabbitLiveClient)
#include "tst_rabbitliveclient.moc"
