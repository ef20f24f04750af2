// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkaletter.h"
#include "messages/exchange/letterline.h"
#include "brokers/blocks/letterentry.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::kafka;

namespace {

using RecordHeaders = std::vector<RecordHeader>;

QByteArray fromHex(const char *digits)
{
    return QByteArray::fromHex(digits);
}

DeadLetter letterWith(RecordHeaders headers, const FailureRules &rules = {})
{
    return toLetter({.partition = 0, .offset = 5, .timestamp = 9000, .value = "v"_ba, .headers = std::move(headers)},
                    {.topic = {u"pay-dlt"_s, u"id"_s}, .rules = rules});
}

RecordHeaders redrivenHeaders(const DeadLetter &letter)
{
    auto rows = letter.headers;
    const QStringList stripped = FailureRules().strippedHeaders(rows);
    std::erase_if(rows, [&](const Header &row) { return stripped.contains(row.name); });
    return toRecord({}, rows).value_or(Record()).headers;
}

} // namespace

class TestKafkaLetter : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void staysExact_data()
    {
        QTest::addColumn<Record>("record");
        QTest::newRow("null key and value") << Record{};
        QTest::newRow("empty key and value") << Record{.key = ""_ba, .value = ""_ba};
        QTest::newRow("tombstone") << Record{.key = fromHex("00ff80")};
        QTest::newRow("quoted base64") << Record{.value = "\"eyJuIjoxfQ==\""_ba};
        QTest::newRow("headers") << Record{.value = fromHex("00c3"),
                                           .headers = {{"t", "1"_ba},
                                                       {"t", std::nullopt},
                                                       {"t", ""_ba},
                                                       {"", fromHex("ff")},
                                                       {fromHex("fffe"), "x"_ba},
                                                       {fromHex("efbbbf61"), "x"_ba},
                                                       {"record.key", "no key"_ba},
                                                       {"record.value", std::nullopt}}};
        Record numbers{.value = "v"_ba};
        for (const char *name : {"retry_topic-attempts", "retry_topic-backoff-timestamp", "x-original-offset"}) {
            for (const char *digits : {"", "00", "32", "ff", "0001", "0080", "00000004", "31323334", "019b76daa800",
                                       "8000000000000000", "000000000000000001"})
                numbers.headers.push_back({name, fromHex(digits)});
            numbers.headers.push_back({name, std::nullopt});
        }
        QTest::newRow("numbers") << numbers;
    }
    void staysExact()
    {
        QFETCH(Record, record);
        Record stored = record;
        stored.partition = 1;
        stored.offset = 2;
        stored.timestamp = 3;
        const DeadLetter listed = LetterEntry::of(toLetter(stored, {.topic = {u"dlt"_s, u"id"_s}})).letter();
        const auto imported = letterline::read(letterline::write(listed));
        QVERIFY(imported);
        const DeadLetter &letter = imported->letter;
        QVERIFY(letter.payload.isPresent());
        QCOMPARE(hasNullPayload(letter), !record.value);
        QVERIFY(headerrules::problems(kafkaHeaderRules(), letter.headers, letter.headers).empty());
        QVERIFY(toRecord(letter.payload.bytes(), letter.headers) == record);
    }

    void describesTheRecord()
    {
        const std::vector<Record> records{{.partition = 2,
                                           .offset = 17,
                                           .timestamp = 1000,
                                           .key = "k"_ba,
                                           .headers = {{"x-dlo-redrive-id", "r1"_ba}, {"x-dlo-redrives", "3"_ba}}},
                                          {.partition = 0, .offset = 1, .headers = {{"other", "x"_ba}}}};
        const auto block = toBlock(records, {.topic = {u"dlt"_s, u"A-b_"_s}, .retentionMs = 500});
        const std::vector letters{block->letter(0), block->letter(1)};
        const DeadLetter &letter = letters.front();
        QCOMPARE(letter.key(), (LetterKey{u"2:17:A-b_"_s, u"dlt"_s, u"2"_s, u"r1"_s, {}, 1000}));
        QCOMPARE(letter.messageId, u"2:17"_s);
        QCOMPARE(letter.expiresAt, 1500);
        QCOMPARE(letter.redrives, 3);
        QCOMPARE(letter.address.partition, QString());
        QVERIFY(RowId::parse(letter.rowId) == (RowId{2, 17, u"A-b_"_s}));
        QCOMPARE(letters.back().headers.front().name, u"other"_s);
        QVERIFY(!letters.back().expiresAt);
        for (const auto *bad :
             {u"", u"1", u"1:", u"1:2:", u"-1:2", u"1:02", u"a:2", u"1:2:a:b", u"1:9223372036854775807"})
            QVERIFY(!RowId::parse(bad));
    }

    void appliesEditedRows()
    {
        auto rows = toLetter({.timestamp = 300'000'000, .key = "old"_ba}, {}).headers;
        rows.front().value = "new"_ba;
        QVERIFY(toRecord("v", rows) == (Record{.key = "new"_ba, .value = "v"_ba}));
        rows.push_back({keepTimestampRow, rowtype::record, "true"_ba});
        QVERIFY(toRecord({}, rows) == (Record{.timestamp = 300'000'000, .key = "new"_ba}));

        for (const Header &bad :
             {Header{u"n"_s, u"int8"_s, "128"_ba}, Header{u"n"_s, u"int32"_s, "x"_ba}, Header{u"n"_s, u"int64"_s},
              Header{u"n"_s, u"table"_s, "{}"_ba}, Header{u"n"_s, rowtype::record, "x"_ba},
              Header{u"€"_s, u"latin1-name"_s}, Header{nullValueRow, rowtype::record, "x"_ba},
              Header{keepTimestampRow, rowtype::record, "yes"_ba}}) {
            const auto problems = headerrules::problems(kafkaHeaderRules(), {bad}, {});
            const auto record = toRecord({}, {bad});
            QCOMPARE(problems.size(), 1);
            QVERIFY(!record);
            QCOMPARE(record.error().code, problems.front().code);
        }
    }

    void readsTheFailure_data()
    {
        QTest::addColumn<RecordHeaders>("headers");
        QTest::addColumn<QString>("type");
        QTest::addColumn<QString>("origin");
        QTest::addColumn<int>("attempts");
        const auto partition = fromHex("00000002");
        const auto offset = fromHex("0000000000000011");
        QTest::newRow("Spring, appended set") << RecordHeaders{{"kafka_dlt-original-topic", "old"_ba},
                                                               {"kafka_dlt-original-partition", fromHex("00000009")},
                                                               {"kafka_dlt-original-topic", "pay"_ba},
                                                               {"kafka_dlt-original-partition", partition},
                                                               {"kafka_dlt-original-offset", offset},
                                                               {"kafka_dlt-original-consumer-group", "g"_ba},
                                                               {"kafka_dlt-exception-fqcn", "Listener"_ba},
                                                               {"kafka_dlt-exception-cause-fqcn", "a.Bad"_ba},
                                                               {"kafka_dlt-exception-message", "boom"_ba}}
                                              << u"a.Bad"_s << u"pay [2] @ 17 (g)"_s << 0;
        QTest::newRow("Spring, key") << RecordHeaders{{"kafka_dlt-original-topic", "pay"_ba},
                                                      {"kafka_dlt-original-partition", partition},
                                                      {"kafka_dlt-key-exception-fqcn", "a.Bad"_ba},
                                                      {"kafka_dlt-key-exception-message", "boom"_ba}}
                                     << u"a.Bad"_s << u"pay [2]"_s << 0;
        QTest::newRow("Spring retry topics")
            << RecordHeaders{{"kafka_original-topic", "pay"_ba},
                             {"kafka_original-partition", partition},
                             {"kafka_original-offset", offset},
                             {"kafka_dlt-original-consumer-group", "g"_ba},
                             {"retry_topic-attempts", fromHex("00000002")},
                             {"retry_topic-backoff-timestamp", fromHex("019b76daa800")},
                             {"kafka_original-topic", "pay-retry-0"_ba},
                             {"retry_topic-attempts", fromHex("03")},
                             {"retry_topic-attempts", fromHex("00000004")},
                             {"kafka_exception-fqcn", "a.Bad"_ba},
                             {"kafka_exception-message", "boom"_ba}}
            << u"a.Bad"_s << u"pay [2] @ 17 (g)"_s << 4;
        QTest::newRow("Spring Cloud Stream") << RecordHeaders{{"x-original-topic", "pay"_ba},
                                                              {"x-original-partition", partition},
                                                              {"x-original-offset", offset},
                                                              {"x-exception-fqcn", "a.Bad"_ba},
                                                              {"x-exception-message", "boom"_ba}}
                                             << u"a.Bad"_s << u"pay [2] @ 17"_s << 0;
        QTest::newRow("the same names with text") << RecordHeaders{{"x-original-topic", "pay"_ba},
                                                                   {"x-original-partition", "0002"_ba},
                                                                   {"x-original-offset", "12345678"_ba},
                                                                   {"x-exception-message", "boom"_ba}}
                                                  << QString() << u"pay [2] @ 12345678"_s << 0;
        QTest::newRow("Connect") << RecordHeaders{{"__connect.errors.topic", "pay"_ba},
                                                  {"__connect.errors.partition", "2"_ba},
                                                  {"__connect.errors.offset", "17"_ba},
                                                  {"__connect.errors.connector.name", "sink"_ba},
                                                  {"__connect.errors.exception.class.name", "a.Bad"_ba},
                                                  {"__connect.errors.exception.message", "boom"_ba}}
                                 << u"a.Bad"_s << u"pay [2] @ 17 (sink)"_s << 0;
        QTest::newRow("Streams") << RecordHeaders{{"__streams.errors.topic", "pay"_ba},
                                                  {"__streams.errors.partition", "2"_ba},
                                                  {"__streams.errors.offset", "17"_ba},
                                                  {"__streams.errors.exception", "a.Bad: boom"_ba},
                                                  {"__streams.errors.message", "boom"_ba}}
                                 << u"a.Bad"_s << u"pay [2] @ 17"_s << 0;
        QTest::newRow("SmallRye") << RecordHeaders{{"dead-letter-topic", "pay"_ba},
                                                   {"dead-letter-partition", "2"_ba},
                                                   {"dead-letter-offset", "1234"_ba},
                                                   {"dead-letter-reason", "boom"_ba},
                                                   {"dead-letter-exception-class-name", "a.Bad"_ba},
                                                   {"dead-letter-topic", "old"_ba},
                                                   {"dead-letter-reason", "earlier"_ba}}
                                  << u"a.Bad"_s << u"pay [2] @ 1234"_s << 0;
        QTest::newRow("share group") << RecordHeaders{{"__dlq.errors.topic", "pay"_ba},
                                                      {"__dlq.errors.partition", "2"_ba},
                                                      {"__dlq.errors.offset", "17"_ba},
                                                      {"__dlq.errors.group", "g"_ba},
                                                      {"__dlq.errors.delivery.count", "5"_ba},
                                                      {"__dlq.errors.message", "boom"_ba}}
                                     << QString() << u"pay [2] @ 17 (g)"_s << 5;
        QTest::newRow("Watermill") << RecordHeaders{{"topic_poisoned", "pay"_ba}, {"reason_poisoned", "boom"_ba}}
                                   << QString() << u"pay"_s << 0;
    }
    void readsTheFailure()
    {
        QFETCH(RecordHeaders, headers);
        QFETCH(QString, origin);
        QFETCH(int, attempts);
        const RecordHeaders own{{"t", "1"_ba}, {"t", "2"_ba}};
        headers.insert(headers.begin(), own.front());
        headers.push_back(own.back());
        const DeadLetter letter = letterWith(headers);
        QCOMPARE(letter.error, u"boom"_s);
        QTEST(letter.exceptionType, "type");
        QCOMPARE(letter.home(), (Destination{u"pay"_s, origin.contains(u'[') ? u"2"_s : QString()}));
        QCOMPARE(letter.retries.value_or(-1) + 1, attempts);
        QVERIFY(!letter.bodyNotKept);
        QVERIFY(redrivenHeaders(letter) == own);

        const Failure failure = FailureRules().read(letter.headers, letter.payload.view());
        QCOMPARE(failure.origin, origin);
        QCOMPARE(failure.error, letter.error);
        QCOMPARE(failure.exceptionType, letter.exceptionType);
        QCOMPARE(failure.attempts.value_or(0), attempts);
        QVERIFY2(failure.sourceQueue.isEmpty(), "another broker must not take a topic for one of its queues");
    }

    void showsTheCauseBehindSpringsWrapper_data()
    {
        QTest::addColumn<QByteArray>("message");
        QTest::addColumn<QByteArray>("trace");
        QTest::addColumn<QString>("error");
        const auto row = [](const char *name, const QByteArray &message, const QByteArray &trace, const char *error) {
            QTest::newRow(name) << message << trace << QString::fromUtf8(error);
        };
        const QByteArray threw = "Listener method 'public void a.Shop.order(byte[])' threw exception";
        const QByteArray details = "\nEndpoint handler details:\nMethod [void a.Shop.order(byte[])]\nBean [a.Shop@1]";
        const QByteArray outer = "org.springframework.kafka.listener.ListenerExecutionFailedException: ";
        const QByteArray stamped = "org.springframework.kafka.listener.TimestampedException: "
                                   "Exception thrown at 2026-01-02T03:04:05.678Z";
        const QByteArray nested = "; nested exception is ";
        const QByteArray causedBy = "\n\tat a.B.c(B.java:1)\nCaused by: ";
        row("appended", threw + "; no [id]; retry", "", "no [id]; retry");
        row("handler details", threw + details + "; no [id]; retry", "", "no [id]; retry");
        row("not invoked", "Listener method could not be invoked with the incoming message" + details + "; boom", "",
            "boom");
        row("retry topics", "Listener failed; boom", "", "boom");
        row("version 2", threw + nested + "a.Bad: boom" + nested + "a.Bad: boom", "", "boom");
        row("version 2, retry topics",
            "Listener failed" + nested + stamped + nested + outer + threw + nested + "a.Bad: boom", "", "boom");
        row("version 2, no message", threw + nested + "a.Bad", "", "a.Bad");
        row("only in the trace", "Listener failed",
            outer + "Listener failed" + causedBy + stamped + causedBy + outer + threw + causedBy + "a.Bad: boom: 1"
                + causedBy + "a.Deeper: no",
            "boom: 1");
        row("no message in the trace", threw, outer + threw + causedBy + "a.Bad$Inner", "a.Bad$Inner");
        row("nothing else", "Listener failed", "", "Listener failed");
        row("no wrapper", "Listener failed to start; boom", "", "Listener failed to start; boom");
    }
    void showsTheCauseBehindSpringsWrapper()
    {
        QFETCH(QByteArray, message);
        QFETCH(QByteArray, trace);
        const DeadLetter letter
            = letterWith({{"kafka_dlt-exception-message", message}, {"kafka_dlt-exception-stacktrace", trace}});
        QTEST(letter.error, "error");
        QTEST(FailureRules().read(letter.headers, {}).error, "error");
        QCOMPARE(letter.headers.front().value, message);
    }

    void showsBinaryNumbersInDecimal()
    {
        const DeadLetter letter = letterWith(
            {{"kafka_dlt-original-timestamp", fromHex("00000000000003e8")}, {"kafka_dlt-original-topic", "pay"_ba}});
        QVERIFY(letter.headers.front() == (Header{u"kafka_dlt-original-timestamp"_s, u"int64"_s, "1000"_ba}));
        QCOMPARE(letter.sourceQueue, u"pay"_s); // also without an error
        QCOMPARE(letter.enqueuedAt, 1000);
        QCOMPARE(originalTimestamp(letter.headers), 1000);
    }

    void prefersTheUsersMapping()
    {
        const auto rules = FailureRules::fromOptions({{failureMappingOption, u"error = why\nsource-queue = from"_s}});
        const DeadLetter letter = letterWith({{"__connect.errors.topic", "pay"_ba},
                                              {"__connect.errors.partition", "2"_ba},
                                              {"__connect.errors.exception.message", "boom"_ba},
                                              {"why", "mine"_ba},
                                              {"from", "other"_ba}},
                                             rules);
        QCOMPARE(letter.error, u"mine"_s);
        QCOMPARE(letter.home(), (Destination{u"other"_s, {}})); // the partition is one of another topic
    }

    void isNotItsOwnSource()
    {
        QVERIFY(letterWith({{"kafka_dlt-original-topic", "pay-dlt"_ba}}).sourceQueue.isEmpty());
    }
};

QTEST_GUILESS_MAIN(TestKafkaLetter)
#include "tst_kafkaletter.moc"
