// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbitcatalogue.h"
#include "brokers/rabbitmq/rabbitaddress.h"

#include "support/await.h"
#include "support/rabbitserver.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::rabbitmq;
using namespace dlo::test;

class RabbitLiveManagementTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();
    void describesTheServer();
    void discoversRoles();
    void routesAsTheServerDoes();
    void getsAndPurges();

private:
    [[nodiscard]] ManagementSettings settings() const
    {
        return {.url = QUrl(u"https://127.0.0.1:%1"_s.arg(m_server->port(u"httpsPort"))),
                .vhost = m_server->vhost(),
                .user = m_server->user(),
                .password = Secret(m_server->password().toUtf8()),
                .tls = {.caFile = m_server->setting(u"caCertificate")}};
    }

    std::unique_ptr<RabbitServer> m_server;
    std::shared_ptr<RabbitManagement> m_api;
};

void RabbitLiveManagementTest::initTestCase()
{
    m_server = std::make_unique<RabbitServer>();
    QVERIFY(m_server->isRunning());
    QFile file(QString::fromUtf8(DLO_TEST_DATA "/rabbitmq/definitions.json"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    m_server->api("POST", u"definitions/"_s + m_server->vhost(), QJsonDocument::fromJson(file.readAll()).object());
    m_api = std::make_shared<RabbitManagement>(settings());
}

void RabbitLiveManagementTest::cleanupTestCase()
{
    m_api.reset();
    m_server.reset();
}

void RabbitLiveManagementTest::describesTheServer()
{
    QVERIFY(!await(m_api->overview()).value_or(Overview()).version.isEmpty());
    QCOMPARE(await(m_api->whoami()).value_or(UserFacts()).tags, QStringList(u"management"_s));
    QCOMPARE(await(m_api->vhosts()).value_or(QStringList()), QStringList(m_server->vhost()));
    QCOMPARE(await(m_api->permissions(m_server->user())).error_or(Error()).kind, ErrorKind::Forbidden);
    QCOMPARE(await(m_api->alarm()).value_or(u"failed"_s), std::nullopt);
    QCOMPARE(await(m_api->queue(u"none"_s)).error_or(Error()).code, managementcode::noSuchQueue);
    ManagementSettings wrong = settings();
    wrong.password = Secret("wrong");
    RabbitManagement stranger(wrong);
    QCOMPARE(await(stranger.whoami()).error_or(Error()).kind, ErrorKind::Auth);
}

void RabbitLiveManagementTest::discoversRoles()
{
    const auto catalogue = std::make_shared<RabbitCatalogue>();
    catalogue->setManagement(m_api);
    const auto roles = [&] {
        QStringList found;
        for (const Queue &queue : await(catalogue->queues()).value_or(std::vector<Queue>())) {
            if (queue.isDeadLetterQueue())
                found += queue.name + u'<' + queue.sources.join(u'+');
            if (!queue.retriesTo.isEmpty())
                found += queue.name + u'>' + queue.retriesTo.join(u'+');
            if (queue.deadLetterFault != DeadLetterFault::None)
                found += queue.name + u'!';
        }
        return found.join(u' ');
    };
    QTRY_COMPARE(roles(),
                 u"audit! billing.parked<billing mail.wait>mail orders.dlq<orders ship! submit_error< unrouted<"_s);
    QCOMPARE(await(catalogue->role(u"mail"_s)).value_or(QueueRole::Unknown), QueueRole::Live);
    for (int lookup = 0; lookup < 2; ++lookup)
        QCOMPARE(await(catalogue->cachedQueue(u"orders.dlq"_s)).value_or(Queue()).sources, QStringList(u"orders"_s));
}

void RabbitLiveManagementTest::routesAsTheServerDoes()
{
    const auto topology = await(m_api->topology());
    QVERIFY(topology);
    const std::vector<Header> european{{u"tier"_s, u"int64"_s, "2"}, {u"zone"_s, u"string"_s, "eu"}};
    const std::vector<Publication> publications{{u"shop"_s, u"order.paid"_s, {"1", european}},
                                                {u"shop"_s, u"order.paid.late"_s, {"2"}},
                                                {u"shop"_s, u"other"_s, {"3"}},
                                                {u"legacy"_s, u"other"_s, {"4"}}};
    AmqpPublisher publisher(amqpSettingsOf(m_server->endpoint()));
    for (const Publication &each : publications) {
        const Route route = topology->routeAll(each.exchange, {each.routingKey}, each.message.headers);
        QCOMPARE(await(publisher.publish(each)).has_value(), !route.goesNowhere());
        QStringList reached;
        for (const QString &queue : {u"eu"_s, u"orders"_s, u"unrouted"_s}) {
            if (!m_server->take(queue).empty())
                reached += queue;
        }
        QCOMPARE(route, Route{reached});
    }
}

void RabbitLiveManagementTest::getsAndPurges()
{
    const QString name = u"a/b %2F?+ü"_s;
    m_server->declareQueue(name);
    const AmqpMessage message{.body = QByteArray::fromHex("ff00").repeated(200),
                              .headers = {{u"priority"_s, u"property"_s, "3"},
                                          {u"f"_s, u"double"_s, "2"},
                                          {u"t"_s, u"table"_s, "{\"a\":[1,true,\"x\"]}"}}};
    AmqpPublisher publisher(amqpSettingsOf(m_server->endpoint()));
    QVERIFY(await(publisher.publish({{}, name, message})));
    QCOMPARE(m_server->bodies(name), QByteArrayList{message.body});
    const auto got = await(m_api->get(name, 5));
    QVERIFY(got);
    QCOMPARE(got->size(), 1U);
    QCOMPARE(got->front().message.body, message.body);
    for (const Header &header : message.headers)
        QVERIFY2(std::ranges::contains(got->front().message.headers, header), qPrintable(header.name));
    QTRY_COMPARE(m_server->ready(name), 1);
    // The queue is new, so the hour of zeros is dropped.
    PastDepths samples;
    const auto isSampled = [&] {
        samples = await(m_api->depthSamples({name, u"none"_s}, 86'400'000)).value();
        return samples.contains(name);
    };
    QTRY_VERIFY_WITH_TIMEOUT(isSampled(), 90'000);
    QCOMPARE(samples.size(), 1U);
    QVERIFY(samples[name].size() <= 2);
    QCOMPARE(samples[name].back().depth, 1);
    QVERIFY(await(m_api->depthSamples({u"none"_s}, 1000)).value().empty());
    QVERIFY(await(m_api->purge(name)));
    QCOMPARE(m_server->ready(name), 0);
}

QTEST_GUILESS_MAIN(RabbitLiveManagementTest)
#include "tst_rabbitlivemanagement.moc"
