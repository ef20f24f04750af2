// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/managementmessages.h"
#include "brokers/rabbitmq/discovery.h"
#include "brokers/rabbitmq/managementwire.h"
#include "brokers/rabbitmq/rabbitcatalogue.h"
#include "brokers/rabbitmq/rabbitheaders.h"

#include "support/await.h"
#include "support/rawserver.h"

#include <QFile>
#include <QRegularExpression>
#include <QTest>
#include <QUrlQuery>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::rabbitmq;
using namespace dlo::test;

namespace {

//! Responses of RabbitMQ 4.0.5 for the vhost in definitions.json.
QByteArray recorded(const char *name)
{
    QFile file(QString::fromUtf8(DLO_TEST_DATA "/rabbitmq/%1.json").arg(QLatin1StringView(name)));
    return file.open(QIODevice::ReadOnly) ? file.readAll().trimmed() : QByteArray();
}

void reply(RawServer &server, const QByteArray &body, const QByteArray &status = "200 OK")
{
    server.then(
        {RawStep::read(), RawStep::write(RawServer::answer(body, status, "Connection: close\r\n")), RawStep::close()});
}

void replyWithTopology(RawServer &server, const QByteArray &queues)
{
    server.respondWith([queues](const RawRequest &request) {
        const QByteArray kind = request.target.split('/').value(2);
        QByteArray body = kind == "queues" ? queues : recorded(kind.constData());
        if (kind == "queues" && !request.target.contains("page="))
            body = R"([{"name":"mail"},{"name":"mail.wait"}])";
        return RawServer::answer(body, "200 OK", "Connection: close\r\n");
    });
}

std::shared_ptr<RabbitManagement> clientOf(const RawServer &server, const QByteArray &path = "/",
                                           const QString &vhost = u"management"_s)
{
    return std::make_shared<RabbitManagement>(
        ManagementSettings{.url = server.url(path), .vhost = vhost, .user = u"ops"_s, .password = Secret("p:w")});
}

QCoro::Task<Result<QueueCounts>> counted(qint64 ready)
{
    co_return QueueCounts{.ready = ready};
}

template <typename T>
T named(const std::vector<T> &list, const QString &name, QString T::*member)
{
    const auto found = std::ranges::find(list, name, member);
    return found == list.end() ? T() : *found;
}

} // namespace

class RabbitManagementTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void combinesArgumentsAndPolicy();
    void newQueueIsUnknown();
    void readsTheProgressOfConsumers();
    void reportsTheLatestRestart();
    void findsTheCountThatMatchesTheBytes();
    void survivesDamagedResponses();
    void dropsLeadingZeros();
    void readsSamplesInBatchesAsFarAsRetained();
    void namePatternsFitTheServersLimit();
    void recognisesQuorumPriorities();
    void aColleaguesReadIsNoConsumer();
    void readsMessages();
    void encodesNamesAndLogin();
    void readsEveryPage();
    void classifiesRefusals_data();
    void classifiesRefusals();
    void reportsAlarms();
    void catalogueCorrectsStaleCounts();
    void catalogueWithoutManagement();
};

void RabbitManagementTest::combinesArgumentsAndPolicy()
{
    const auto page = management::parseQueuePage(recorded("queues"));
    QVERIFY(page);
    const auto queue = [&](const QString &name) { return named(page->queues, name, &QueueFacts::name); };
    const QueueFacts orders = queue(u"orders"_s);
    QCOMPARE(orders.type, QueueType::Quorum);
    QCOMPARE(orders.deliveryLimit, 3);
    QCOMPARE(orders.deliveryLimitArgument, 5);
    QCOMPARE(orders.deadLetterExchange, u"dlx"_s);
    QCOMPARE(orders.overflow, Overflow::RejectPublish); // the policy wins on a quorum queue
    QCOMPARE(orders.consumerTimeout, 120'000ms);
    QVERIFY(orders.singleActiveConsumer);
    const QueueFacts billing = queue(u"billing"_s);
    QCOMPARE(billing.overflow, Overflow::DropHead); // the argument wins on a classic one
    QCOMPARE(billing.maxLength, 50);
    QCOMPARE(billing.deadLetterRoutingKey, u"billing"_s);
    QCOMPARE(queue(u"billing.parked"_s).deliveryLimit, QueueFacts::unlimited);
    QCOMPARE(queue(u"orders.dlq"_s).returned, 3);
    QCOMPARE(queue(u"mail"_s).deadLetterExchange, QString());
    QCOMPARE(queue(u"eu"_s).deadLetterExchange, std::nullopt);
}

void RabbitManagementTest::newQueueIsUnknown()
{
    const auto facts = management::parseQueue(recorded("queue-new"));
    QVERIFY(facts);
    QVERIFY(!facts->deliveryLimit && !facts->returned && !facts->consumers && !facts->messages());
    QVERIFY(!facts->policyKnown);
    QVERIFY(management::parseQueue("{\"name\":\"q\",\"effective_policy_definition\":[]}")->policyKnown);
}

void RabbitManagementTest::readsTheProgressOfConsumers()
{
    const auto facts = management::parseQueue(
        R"({"name":"q","messages_delayed":3,"message_stats":{"ack":40,"deliver_no_ack":2,"publish":99}})");
    QVERIFY(facts);
    QCOMPARE(facts->delayed, 3);
    QCOMPARE(facts->counters.value().consumed(), 42);
    QVERIFY(!management::parseQueue(recorded("queue-new")).value().counters);
}

void RabbitManagementTest::reportsTheLatestRestart()
{
    const auto uptime = management::parseUptime(R"([{"name":"a","uptime":900},{"name":"b"},{"name":"c","uptime":7}])");
    QCOMPARE(uptime.value(), std::optional<qint64>(7));
    QVERIFY(!management::parseUptime(R"([{"name":"a"}])").value());
}

void RabbitManagementTest::findsTheCountThatMatchesTheBytes()
{
    const auto measured = [](int heldBytes, int persistentBytes) {
        const QString json = u"{\"name\":\"q\",\"messages_ready\":9,\"messages_unacknowledged\":1,"
                             "\"messages_persistent\":3,\"message_bytes_ready\":30,"
                             "\"message_bytes_unacknowledged\":%1,\"message_bytes_persistent\":%2}"_s;
        return management::parseQueue(json.arg(heldBytes).arg(persistentBytes).toUtf8()).value().readyMeasured;
    };
    QCOMPARE(measured(0, 30), 3);
    QCOMPARE(measured(5, 35), 2);
    QCOMPARE(measured(5, 30), std::nullopt); // some are transient
}

void RabbitManagementTest::survivesDamagedResponses()
{
    const auto check = [](const char *name, auto parse) {
        const QByteArray whole = recorded(name);
        QVERIFY2(parse(whole), name);
        for (const char *other : {"", "<html>", "7", "[7]", "{\"name\":7}"})
            QVERIFY2(!parse(other), name);
        for (qsizetype at = 0; at < whole.size(); at += 23) {
            QVERIFY2(!parse(whole.first(at)), name);
            const auto changed = parse(QByteArray(whole).replace(at, 1, "9"));
            QVERIFY(changed || changed.error().kind == ErrorKind::Malformed);
        }
    };
    check("queues", management::parseQueuePage);
    check("exchanges", management::parseExchanges);
    check("bindings", management::parseBindings);
    check("policies", management::parseAlternates);
    check("whoami", management::parseUser);
    check("get", management::parseDeliveries);
}

void RabbitManagementTest::dropsLeadingZeros()
{
    const std::vector<PastDepth> expected{{1798274650000, 3}, {1798274655000, 3}};
    const QByteArray page = "{\"items\":[{\"name\":\"q\"," + recorded("samples").mid(1) + "]}";
    QCOMPARE(management::parseSamples(page, 60'000, 0).value().at(u"q"_s), expected);
}

void RabbitManagementTest::readsSamplesInBatchesAsFarAsRetained()
{
    RawServer server;
    const auto page = [](const QByteArray &samples) -> QByteArray {
        return "{\"items\":[{\"name\":\"q0\",\"messages_details\":{\"samples\":[" + samples + "]}}]}";
    };
    reply(server, R"({"sample_retention_policies":{"basic":[60,3600,86400]}})");
    reply(server, page(R"({"sample":7,"timestamp":360000})"));
    reply(server, page({}));
    reply(server, page(R"({"sample":6,"timestamp":360000},{"sample":5,"timestamp":180000})"));
    reply(server, page({}));
    QStringList queues;
    for (int i = 0; i < 200; ++i)
        queues += u"q%1"_s.arg(i);
    const auto api = clientOf(server);
    const PastDepths expected{{u"q0"_s, {{180'000, 5, 180'000}, {360'000, 7, 60'000}}}};
    QCOMPARE(await(api->depthSamples(queues, 1'000'000'000)).value(), expected);
    QCOMPARE(server.requests().size(), 5U);
    QVERIFY(server.requests()[1].target.contains("lengths_age=3600&lengths_incr=60&"));
    QVERIFY(server.requests()[4].target.contains("lengths_age=86400&lengths_incr=180&"));
}

void RabbitManagementTest::namePatternsFitTheServersLimit()
{
    RawServer server;
    server.respondWith([](const RawRequest &request) {
        return RawServer::answer(request.target.contains("overview")
                                     ? R"({"sample_retention_policies":{"basic":[3600]}})"
                                     : R"({"items":[]})",
                                 "200 OK", "Connection: close\r\n");
    });
    QStringList queues;
    for (int i = 0; i < 60; ++i)
        queues += u"payments.settlement-service.orders.%1.dlq"_s.arg(i);
    QVERIFY(await(clientOf(server)->depthSamples(queues, 1'000'000)));
    for (const RawRequest &request : server.requests()) {
        const QString pattern
            = QUrlQuery(QUrl::fromEncoded(request.target)).queryItemValue(u"name"_s, QUrl::FullyDecoded);
        QCOMPARE_LE(pattern.size(), 1024);
        if (!pattern.isEmpty())
            queues.removeIf([expression = QRegularExpression(pattern)](const QString &queue) {
                return queue.contains(expression);
            });
    }
    QCOMPARE(queues, QStringList());
}

void RabbitManagementTest::recognisesQuorumPriorities()
{
    const auto hasPriorities = [](const QByteArray &counts) {
        return management::parseQueue(R"({"name":"q","type":"quorum","messages_by_priority":)" + counts + '}')
            .value()
            .hasPriorities;
    };
    QVERIFY(hasPriorities(R"({"4":2,"9":1})"));
    QVERIFY(!hasPriorities(R"({"4":2,"9":0})"));
    QVERIFY(!hasPriorities("[]"));
}

void RabbitManagementTest::aColleaguesReadIsNoConsumer()
{
    const auto readers = [](const QByteArray &tag) {
        return management::parseReaders(R"({"name":"q","consumer_details":[{"consumer_tag":")" + tag
                                        + R"(","channel_details":{"user":"ann","peer_host":"10.0.0.7"}}]})")
            .value();
    };
    QCOMPARE(readers("dead-letter-office"), QStringList{u"ann (10.0.0.7)"_s});
    QCOMPARE(readers("amq.ctag-1"), QStringList());

    std::vector<QueueFacts> facts{{.name = u"error"_s, .consumers = 1, .hasOnlyReaders = true}};
    QVERIFY(discoverQueues(facts, {}).at(0).isDeadLetterQueue());
    facts[0].hasOnlyReaders = false;
    QVERIFY(!discoverQueues(facts, {}).at(0).isDeadLetterQueue());
}

void RabbitManagementTest::readsMessages()
{
    const auto deliveries = management::parseDeliveries(recorded("get"));
    QVERIFY(deliveries);
    QCOMPARE(deliveries->size(), 3U);
    const Delivery &first = deliveries->front();
    QCOMPARE(first.message.body, QByteArray::fromHex("ff0030"));
    QCOMPARE(first.deliveryCount, 1);
    QVERIFY(!findHeader(first.message.headers, "x-delivery-count"_L1));
    QVERIFY(std::ranges::contains(first.message.headers, Header{u"n"_s, u"int64"_s, "7"}));
    QVERIFY(std::ranges::contains(first.message.headers, Header{u"content_type"_s, u"property"_s, "a/b"}));
    QVERIFY(!management::parseDeliveries(recorded("get").replace("/wAw", "/w==")));
}

void RabbitManagementTest::encodesNamesAndLogin()
{
    RawServer server;
    for (const char *path : {"/mq", "/mq/api/", "/mq/#/queues"}) {
        reply(server, {}, "404 Not Found"); // no gateway decodes slashes
        reply(server, R"({"name":"q","effective_policy_definition":{}})");
        const auto api = clientOf(server, path, u"/"_s);
        QVERIFY(await(api->queue(u"a/b %2F?#+ü"_s)));
        const RawRequest &request = server.requests().back();
        QCOMPARE(request.target.split('?').first(), "/mq/api/queues/%2F/a%2Fb%20%252F%3F%23%2B%C3%BC");
        QCOMPARE(request.header("Authorization"), "Basic b3BzOnA6dw==");
    }
    const auto api = clientOf(server);
    for (const QString &name : {u""_s, u"."_s, u".."_s})
        QCOMPARE(await(api->purge(name)).error_or(Error()).code, managementcode::badName);
    QCOMPARE(server.requests().size(), 6U);
}

void RabbitManagementTest::readsEveryPage()
{
    RawServer server;
    reply(server, "{\"page_count\":3,\"items\":[{\"name\":\"a\"},{\"name\":\"b\"}]}");
    reply(server, "{\"page_count\":3,\"items\":[{\"name\":\"b\"},{\"name\":\"c\"}]}");
    reply(server, "{\"error\":\"page_out_of_range\",\"reason\":\"Page out of range, page: 3\"}", "400 Bad Request");
    const auto api = clientOf(server);
    const auto queues = await(api->queues());
    QVERIFY(queues);
    QCOMPARE(queues->size(), 3U);
    QVERIFY(server.requests().back().target.contains("?page=3&"));
}

void RabbitManagementTest::classifiesRefusals_data()
{
    QTest::addColumn<int>("status");
    QTest::addColumn<QByteArray>("reason");
    QTest::addColumn<ErrorKind>("kind");
    QTest::addColumn<bool>("mayHaveHappened");
    QTest::newRow("password") << 401 << "Not_Authorized"_ba << ErrorKind::Auth << false;
    QTest::newRow("no tag") << 401 << "Not management user"_ba << ErrorKind::Forbidden << false;
    QTest::newRow("vhost") << 401 << "User not authorised to access virtual host"_ba << ErrorKind::Forbidden << false;
    QTest::newRow("queue") << 401 << "Access refused."_ba << ErrorKind::Forbidden << false;
    QTest::newRow("missing") << 404 << "Not Found"_ba << ErrorKind::NotFound << false;
    QTest::newRow("other server") << 404 << QByteArray() << ErrorKind::RouteMissing << false;
    QTest::newRow("sign-in page") << 200 << QByteArray() << ErrorKind::Malformed << true;
    QTest::newRow("gateway") << 504 << QByteArray() << ErrorKind::Unavailable << true;
}

void RabbitManagementTest::classifiesRefusals()
{
    QFETCH(int, status);
    QFETCH(QByteArray, reason);
    RawServer server;
    reply(server, reason.isEmpty() ? "<html>"_ba : QByteArray("{\"error\":\"e\",\"reason\":\"" + reason + "\"}"),
          QByteArray::number(status) + " X");
    const auto api = clientOf(server);
    const auto purged = await(api->purge(u"q"_s));
    QVERIFY(!purged);
    QTEST(purged.error().kind, "kind");
    QTEST(purged.error().mayHaveHappened, "mayHaveHappened");
}

void RabbitManagementTest::reportsAlarms()
{
    RawServer server;
    reply(server, "{\"status\":\"failed\",\"alarms\":[{\"node\":\"n\",\"resource\":\"memory\"}]}", "503 X");
    reply(server, "<html>", "503 X");
    const auto api = clientOf(server);
    QCOMPARE(await(api->alarm()).value_or(std::nullopt), u"memory (n)"_s);
    QVERIFY(!await(api->alarm()));
}

void RabbitManagementTest::catalogueCorrectsStaleCounts()
{
    RawServer server;
    const auto catalogue = std::make_shared<RabbitCatalogue>();
    catalogue->setManagement(clientOf(server));
    catalogue->setUserQueues({}, {{u"eu"_s, {}}});
    replyWithTopology(server, recorded("queues"));
    const auto queues = await(catalogue->queues());
    QVERIFY(queues);
    const auto queue = [&](const QString &name) { return named(*queues, name, &Queue::name); };
    QCOMPARE(queue(u"orders.dlq"_s).sources, QStringList(u"orders"_s));
    QCOMPARE(queue(u"mail.wait"_s).retryDelayMs, 30'000);
    QVERIFY(queue(u"eu"_s).marked && catalogue->isStream(u"events"_s));

    int declares = 0;
    catalogue->setCounter([&declares](const QString &) { return counted(++declares); });
    const auto depthOf = [&](const QString &name, const QByteArray &list) {
        reply(server, list);
        return named(await(catalogue->depth()).value_or(std::vector<DepthReading>()), name, &DepthReading::queue).depth;
    };
    const size_t requests = server.requests().size();
    QCOMPARE(depthOf(u"orders.dlq"_s, recorded("queues")), 3);
    QCOMPARE(server.requests().size(), requests + 1);
    QCOMPARE(declares, 0);

    // The statistics catch our own pass, which consumes and holds the messages.
    auto pass = catalogue->holding(u"submit_error"_s);
    const QByteArray during = recorded("queues").replace(
        "\"name\":\"submit_error\"", "\"name\":\"submit_error\",\"consumers\":1,\"messages_unacknowledged\":4");
    QCOMPARE(depthOf(u"submit_error"_s, during), 4);
    pass.reset();
    QCOMPARE(depthOf(u"submit_error"_s, during), 4); // one is ready, and another client may hold the rest
    catalogue->noteRemoved(u"submit_error"_s, 2);
    QCOMPARE(depthOf(u"submit_error"_s, during), 2);

    // They catch the pass of another process.
    replyWithTopology(server,
                      recorded("queues").replace("\"name\":\"orders.dlq\"", "\"name\":\"orders.dlq\",\"consumers\":1"));
    QCOMPARE(await(catalogue->role(u"orders.dlq"_s)).value_or(QueueRole::Unknown), QueueRole::DeadLetter);
}

void RabbitManagementTest::catalogueWithoutManagement()
{
    const auto catalogue = std::make_shared<RabbitCatalogue>();
    catalogue->setCounter([](const QString &) { return counted(7); });
    catalogue->setUserQueues({u"work"_s}, {{u"dead"_s, {}}});
    const auto queues = await(catalogue->queues());
    QVERIFY(queues);
    QCOMPARE(named(*queues, u"dead"_s, &Queue::name).deadLetters, 7);
    QCOMPARE(named(*queues, u"work"_s, &Queue::name).pending, 7);
    QCOMPARE(await(catalogue->role(u"dead"_s)).value_or(QueueRole::Live), QueueRole::DeadLetter);
    QCOMPARE(await(catalogue->role(u"work"_s)).value_or(QueueRole::Live), QueueRole::Unknown);
}

QTEST_GUILESS_MAIN(RabbitManagementTest)
#include "tst_rabbitmanagement.moc"
