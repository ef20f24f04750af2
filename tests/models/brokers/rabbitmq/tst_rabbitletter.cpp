// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/amqpcodec.h"
#include "brokers/rabbitmq/rabbitletter.h"

#include <QTest>

using namespace dlo;
using namespace dlo::rabbitmq;
using namespace Qt::StringLiterals;

namespace {

using LetterRows = std::vector<Header>;

Header letterRow(const char *name, const QByteArray &value, const char *type = "string")
{
    return {.name = QString::fromLatin1(name), .type = QString::fromLatin1(type), .value = value};
}

//! From "queue:reason" pairs, the latest first and each a second after the next.
Header deathsRow(const QByteArray &entries)
{
    QByteArrayList tables;
    for (qint64 time = 1767225600; const QByteArray &entry : entries.split(' ')) {
        const auto parts = entry.split(':');
        tables.append(R"({"count":3,"exchange":"shop","queue":")" + parts.at(0) + R"(","reason":")" + parts.at(1)
                      + R"(","routing-keys":["a","b"],"time":{"$timestamp":)" + QByteArray::number(time--) + "}}");
    }
    return letterRow("x-death", '[' + tables.join(',') + ']', "array");
}

LetterRows springRows(const QByteArray &exchange, const QByteArray &key)
{
    return {letterRow("x-exception-message", "No stock"),
            letterRow("x-exception-stacktrace",
                      "org.springframework.amqp.rabbit.support.ListenerExecutionFailedException: Listener threw\n"
                      "\tat a.B.c(B.java:1)\nCaused by: java.lang.IllegalStateException: No stock\n"),
            letterRow("x-original-exchange", exchange), letterRow("x-original-routingKey", key)};
}

LetterRows withRow(LetterRows rows, const Header &row)
{
    rows.push_back(row);
    return rows;
}

DeadLetter letterWithRows(const LetterRows &rows, const QByteArray &body = "{}", int deliveryCount = 0)
{
    const LetterContext context{
        .queue = u"dlq"_s, .deliveryLimit = 20, .routedQueue = [](const QString &exchange, const QString &key) {
            return exchange == u"shop" && key == u"order" ? u"bound"_s : QString();
        }};
    return toLetter({.message = {.body = body, .headers = rows}, .deliveryCount = deliveryCount},
                    {.fingerprint = QByteArray(32, 'a'), .number = 2, .count = 3}, context);
}

} // namespace

class TestRabbitLetter : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void rowIds();
    void fieldsComeFromTheMessage();
    void errorAndSource_data();
    void errorAndSource();
    void history();
    void damagedHistoryIsIgnored();
    void spring();
    void easyNetQ();
    void celery();
};

void TestRabbitLetter::rowIds()
{
    const QByteArray a(32, 'a');
    const RowId second{a, 2, 2};
    const QString start = QString::fromLatin1(a);
    QCOMPARE(second.toString(), start + u"-2-of-2"_s);
    for (const RowId &id : {second, RowId{.fingerprint = a, .streamOffset = 0}})
        QVERIFY(RowId::parse(id.toString()) == id);
    for (const char *end : {"", "-3-of-2", "-0-of-2", "-01-of-2", "-1-of-99999999999", "-1-of-1\n", "-at--1", "a-at-1"})
        QVERIFY2(!RowId::parse(QString(start + QLatin1StringView(end))), end);
}

void TestRabbitLetter::fieldsComeFromTheMessage()
{
    const LetterRows rows{letterRow("message_id", "m1", "property"), letterRow("timestamp", "1767225000", "property"),
                          letterRow("app_id", "not the property"),   deathsRow("work:rejected"),
                          letterRow("x-dlo-redrive-id", "r1"),       letterRow("x-dlo-redrives", "3", "int64")};
    const DeadLetter letter = letterWithRows(rows);
    QCOMPARE(letter.messageId, u"m1"_s);
    QCOMPARE(letter.transactionId, u"r1"_s);
    QCOMPARE(letter.producer, QString());
    QCOMPARE(letter.enqueuedAt, 1767225000000);
    QCOMPARE(letter.failureTime(), 1767225600000);
    QCOMPARE(letter.retries, 2);
    for (const auto &[deaths, retries] :
         {std::pair("delay:expired work:rejected", 3), {"work:rejected delay:expired", 2}}) {
        Header loop = deathsRow(deaths);
        QCOMPARE(letterWithRows({loop}).retries, retries);
        loop.value = loop.value.value_or(QByteArray()).replace(":3,", ":1,");
        QCOMPARE(letterWithRows({loop}).retries, std::nullopt);
    }
    QCOMPARE(letter.redrives, 3);
    QCOMPARE(letter.copyNumber, 2);
    QCOMPARE(letter.copyCount, 3);
    QCOMPARE(letter.deliveriesLeft, 20);
    QVERIFY(letter.headers == rows);
    const DeadLetter last = letterWithRows(rows, "{}", 21);
    QCOMPARE(last.deliveriesLeft, 0);
    QVERIFY(last.key() == letter.key());
    QVERIFY(!toLetter({}, {}, {}).deliveriesLeft);
}

void TestRabbitLetter::errorAndSource_data()
{
    QTest::addColumn<LetterRows>("rows");
    QTest::addColumn<QString>("error");
    QTest::addColumn<QString>("source");
    const auto add = [](const char *name, const LetterRows &rows, const char *error, const char *source) {
        QTest::newRow(name) << rows << QString::fromLatin1(error) << QString::fromLatin1(source);
    };
    add("nothing", {}, "", "");
    add("rejected", {deathsRow("work:rejected")}, "Rejected by a consumer", "work");
    add("expired", {deathsRow("work:expired")}, "Expired (TTL)", "work");
    add("maxlen", {deathsRow("work:maxlen")}, "Queue length limit exceeded", "work");
    add("delivery_limit", {deathsRow("work:delivery_limit")}, "Delivery limit exceeded", "work");
    add("new reason", {deathsRow("work:bored")}, "Dead-lettered: bored", "work");
    add("retry loop", {deathsRow("delay:expired work:rejected")}, "Rejected by a consumer", "work");
    add("delayed, then expired", {deathsRow("work:expired delay:expired")}, "Expired (TTL)", "work");
    add("the DLQ itself", {deathsRow("dlq:rejected")}, "Rejected by a consumer", "");
    add("Spring, default exchange", springRows("", "work"), "No stock", "work");
    add("Spring, bindings", springRows("shop", "order"), "No stock", "bound");
    add("Spring, unresolved", springRows("shop", "other"), "No stock", "");
    add("Spring, rejected", withRow(springRows("shop", "order"), deathsRow("work:rejected")), "No stock", "bound");
    add("Spring, delayed", withRow(springRows("shop", "order"), deathsRow("delay:expired")), "No stock", "bound");
    add("MassTransit",
        {letterRow("MT-Reason", "fault"), letterRow("MT-Fault-Message", "Boom"),
         letterRow("MT-Fault-InputAddress", "rabbitmq://host/vhost/submit?bind=true"), deathsRow("other:rejected")},
        "Boom", "submit");
    add("NServiceBus",
        {letterRow("NServiceBus.FailedQ", "sales"), letterRow("NServiceBus.ExceptionInfo.Message", "Boom"),
         deathsRow("nsb.v2.delay-level-03:expired")},
        "Boom", "sales");
    add("Rebus", {letterRow("rbs2-error-details", "System.Exception: Boom"), letterRow("rbs2-source-queue", "work")},
        "Boom", "work");
    add("Symfony",
        {letterRow(R"(X-Message-Stamp-Symfony\Component\Messenger\Stamp\ErrorDetailsStamp)",
                   R"([{"exceptionMessage":"Boom"}])"),
         deathsRow("delay_messages__1000:expired")},
        "Boom", "");
}

void TestRabbitLetter::errorAndSource()
{
    QFETCH(LetterRows, rows);
    const DeadLetter letter = letterWithRows(rows);
    QTEST(letter.error, "error");
    QTEST(letter.sourceQueue, "source");
}

void TestRabbitLetter::history()
{
    DeadLetter imported{.headers = {deathsRow("delay:expired work:rejected")}};
    const Failure failure = FailureRules().read(imported.headers, {});
    QCOMPARE(failure.history.size(), 2U);
    const DeadLettering expected{.queue = u"work"_s,
                                 .reason = DeadLettering::Reason::Rejected,
                                 .reasonName = u"rejected"_s,
                                 .count = 3,
                                 .time = 1767225599000,
                                 .exchange = u"shop"_s,
                                 .routingKeys = {u"a"_s, u"b"_s}};
    QVERIFY(failure.history.back() == expected);
    QCOMPARE(FailureRules().annotate(imported), u"work"_s);
    QCOMPARE(imported.statedFailedAt, 1767225600000);
}

void TestRabbitLetter::damagedHistoryIsIgnored()
{
    for (const char *value : {"", "text", "[", "{}", R"([1,null,[],{},{"queue":5}])"})
        QVERIFY2(FailureRules().read({letterRow("x-death", value)}, {}) == Failure(), value);
    const Failure odd = FailureRules().read(
        {letterRow("x-death", R"([{"queue":"q","count":{},"time":9223372036854775807,"routing-keys":1}])")}, {});
    QVERIFY(odd.history == std::vector<DeadLettering>{{.queue = u"q"_s}});
}

void TestRabbitLetter::spring()
{
    const Failure failure = FailureRules().read(springRows("shop", "order"), {});
    QCOMPARE(failure.exceptionType, u"java.lang.IllegalStateException"_s);
    QCOMPARE(failure.origin, u"shop / order"_s);
    QCOMPARE(failure.strippedHeaders, QStringList({u"x-exception-message"_s, u"x-exception-stacktrace"_s}));
}

void TestRabbitLetter::easyNetQ()
{
    const QByteArray body = R"({"RoutingKey":"paid","Exchange":"orders","Queue":"bill","Message":"{\"n\":1}",
        "Exception":"System.AggregateException: One or more ---> System.IO.IOException: Disk full\r\n at X",
        "DateTime":"2026-01-01T00:00:00.2443164Z","BasicProperties":{"ContentType":null,"DeliveryMode":2,"Priority":0,
        "CorrelationId":"","CorrelationIdPresent":true,"Expiration":"1.00:00:01.5000000","Type":"Paid",
        "Timestamp":5,"TimestampPresent":false,"Headers":{"x-dlo-redrive-id":"r1","n":2,"t":{"$id":1}}}})";
    const DeadLetter letter = letterWithRows({letterRow("type", "EasyNetQ.SystemMessages.Error", "property")}, body);
    QCOMPARE(letter.error, u"Disk full"_s);
    QCOMPARE(letter.sourceQueue, u"bill"_s);
    QCOMPARE(letter.transactionId, u"r1"_s);
    QCOMPARE(letter.failureTime(), 1767225600244);
    const auto wrapped = FailureRules().read(letter.headers, body).wrapped.value_or(WrappedMessage());
    QCOMPARE(wrapped.payload, R"({"n":1})"_ba);
    QCOMPARE(wrapped.redrive, WrappedMessage::Redrive::Original);
    const LetterRows expected{letterRow("exchange", "orders", "envelope"),
                              letterRow("routing_key", "paid", "envelope"),
                              letterRow("delivery_mode", "2", "property"),
                              letterRow("correlation_id", "", "property"),
                              letterRow("expiration", "86401500", "property"),
                              letterRow("type", "Paid", "property"),
                              letterRow("x-dlo-redrive-id", "r1"),
                              letterRow("n", "2", "int64"),
                              letterRow("t", R"({"$$id":1})", "table")};
    QVERIFY(wrapped.headers == expected);
    QVERIFY(encodeProperties(expected));
}

void TestRabbitLetter::celery()
{
    const Failure failure = FailureRules().read({letterRow("lang", "py"),
                                                 letterRow("task", "shop.bill"),
                                                 letterRow("id", "7"),
                                                 letterRow("retries", "1", "int32"),
                                                 {.name = u"eta"_s, .type = u"void"_s},
                                                 letterRow("expires", "2026-01-01T01:00:00.000000+01:00"),
                                                 deathsRow("celery:rejected")},
                                                "[[], {}, {}]");
    QCOMPARE(failure.task, u"shop.bill[7]"_s);
    QCOMPARE(failure.error, u"Rejected by a consumer"_s);
    QCOMPARE(failure.attempts, 2);
    QCOMPARE(failure.discardedAfter, 1767225600000);
    QVERIFY(!failure.notBefore);
    QVERIFY(failure.strippedHeaders.isEmpty());
}

QTEST_GUILESS_MAIN(TestRabbitLetter)
#include "tst_rabbitletter.moc"
