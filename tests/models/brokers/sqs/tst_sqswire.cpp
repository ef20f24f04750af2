// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/brokers/sqs/sqsrecorded.h"

#include "brokers/jsonread.h"
#include "brokers/sqs/sqserrors.h"
#include "brokers/sqs/sqslimits.h"
#include "brokers/sqs/sqsmd5.h"
#include "brokers/sqs/sqsmoves.h"
#include "brokers/sqs/sqsqueues.h"
#include "brokers/sqs/sqswire.h"

#include <QTest>

using namespace dlo;
using namespace dlo::sqs;
using namespace dlo::test;
using namespace Qt::StringLiterals;

namespace {

const QString address = u"https://sqs.eu-west-1.amazonaws.com/111122223333/"_s;
const QString arns = u"arn:aws:sqs:eu-west-1:111122223333:"_s;

QueueFacts deadLetters()
{
    return *readAttributes(sqsRecorded(u"attributes-dlq"_s).body, address + u"orders-dlq"_s);
}

Header header(const char *name, const char *type, const QByteArray &value)
{
    return {.name = QString::fromLatin1(name), .type = QString::fromLatin1(type), .value = value};
}

//! The value of a member of an object, decoded.
QString member(const QByteArray &body, const char *name)
{
    const auto answer = jsonread::JsonAnswer::read(body);
    return answer ? jsonread::JsonMembers(answer->root()).text(name).value_or(u"(none)"_s) : u"(broken)"_s;
}

} // namespace

class TestSqsWire : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void digests_data();
    void digests();
    void names_data();
    void names();
    void arnsAndOrigins();
    void queueLists();
    void attributesOfQueues();
    void receivedMessages();
    void bodiesAreDecoded_data();
    void bodiesAreDecoded();
    void fifoMessage();
    void damagedMessages();
    void sentMessages();
    void otherDigestOfTheServer();
    void sendBody();
    void batches();
    void moves();
    void findsItsTask();
    void policies();
    void payloads_data();
    void payloads();
    void attributeRules_data();
    void attributeRules();
    void errors_data();
    void errors();
    void skew();
};

void TestSqsWire::digests_data()
{
    QTest::addColumn<std::vector<Header>>("attributes");
    QTest::addColumn<QByteArray>("digest");
    using Headers = std::vector<Header>;
    const auto trace = header("attr1", "Binary",
                              "traceparent\x1e"
                              "00-774062d6c37081a5a0b9b5b88e30627c-2d2482211f6489da-01");
    const auto label = header("attribName1", "String", "attribValue 1");
    const auto number = header("customNumberTypeAttrib", "Number.float", "4563442423554324324264524243.32543234");
    const auto binary = header("binaryAttribute", "Binary", "Hello binary world!");
    // brokers-http.md section 2.5; the first two were recorded from AWS.
    QTest::newRow("recorded, text") << Headers{header("MyAttribute", "String", "foobar")}
                                    << QByteArray("adb59cd4678ea5a855436b949cd07ab6");
    QTest::newRow("recorded, bytes") << Headers{trace} << QByteArray("8cbe4db156db8a94db8b801b7addb984");
    QTest::newRow("of each type") << Headers{header("n", "Number", "1.5"), header("a", "String", "v"),
                                             header("b", "Binary.png", "\x01\x02\x03")}
                                  << QByteArray("42c55d20669d0cce46a20e3987d6531b");
    QTest::newRow("text") << Headers{label} << QByteArray("19e27d4e946b072f3f58da80d94fd778");
    QTest::newRow("labelled number") << Headers{number} << QByteArray("9fe1b90bbd9965bdf77bac517c7d2495");
    QTest::newRow("bytes") << Headers{binary} << QByteArray("31a92b15d92f8db860eda32aceb656c3");
    QTest::newRow("three") << Headers{label, number, binary} << QByteArray("c932db14a896c663f83c260297d594ff");
    QTest::newRow("three, in another order")
        << Headers{binary, label, number} << QByteArray("c932db14a896c663f83c260297d594ff");
}

void TestSqsWire::digests()
{
    QFETCH(const std::vector<Header>, attributes);
    QFETCH(const QByteArray, digest);
    QCOMPARE(md5OfAttributes(attributes), digest);
    QCOMPARE(md5OfBody("hello"), "5d41402abc4b2a76b9719d911017c592");
}

void TestSqsWire::names_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<bool>("legal");
    QTest::newRow("every character") << u"AZaz09-_"_s << true;
    QTest::newRow("fifo") << u"a.fifo"_s << true;
    QTest::newRow("80") << QString(80, u'a') << true;
    QTest::newRow("81") << QString(81, u'a') << false;
    QTest::newRow("80 with the ending") << QString(75, u'a') + u".fifo"_s << true;
    QTest::newRow("81 with the ending") << QString(76, u'a') + u".fifo"_s << false;
    QTest::newRow("only the ending") << u".fifo"_s << false;
    QTest::newRow("empty") << QString() << false;
    QTest::newRow("dot") << u"a.b"_s << false;
    QTest::newRow("slash") << u"a/b"_s << false;
    QTest::newRow("not ASCII") << u"é"_s << false;
}

void TestSqsWire::names()
{
    QFETCH(const QString, name);
    QFETCH(const bool, legal);
    QCOMPARE(isQueueName(name), legal);
}

void TestSqsWire::arnsAndOrigins()
{
    const auto arn = Arn::parse(arns + u"orders"_s);
    QVERIFY(arn.has_value());
    QCOMPARE(arn->toString(), arns + u"orders"_s);
    QCOMPARE(shownName(arns + u"x"_s, arn), u"x"_s);
    QCOMPARE(shownName(u"arn:aws:sqs:eu-west-1:9:x"_s, arn), u"arn:aws:sqs:eu-west-1:9:x"_s);
    QCOMPARE(shownName(u"arn:aws:sqs:us-east-1:111122223333:x"_s, arn), u"arn:aws:sqs:us-east-1:111122223333:x"_s);
    for (const auto &text : {u"arn:aws:sns:r:a:n"_s, u"arn:aws:sqs:r:a:"_s, u"arn:aws:sqs:r:a"_s, u"orders"_s,
                             u"arn:aws:sqs:r:a:n:more"_s, QString()})
        QVERIFY2(!Arn::parse(text), qPrintable(text));
    QCOMPARE(regionOfHost(u"sqs.eu-west-1.amazonaws.com"_s), "eu-west-1");
    QCOMPARE(regionOfHost(u"SQS.cn-north-1.amazonaws.com.cn"_s), "cn-north-1");
    QCOMPARE(regionOfHost(u"eu-west-1.queue.amazonaws.com"_s), "eu-west-1");
    for (const auto &host : {u"localhost"_s, u"sqs.eu-west-1.amazonaws.com.evil.example"_s, u"amazonaws.com"_s,
                             u"sqs.evil.example"_s, u"x.sqs.eu-west-1.amazonaws.com"_s})
        QCOMPARE(regionOfHost(host), "");
    const QUrl aws(u"https://sqs.eu-west-1.amazonaws.com"_s);
    QCOMPARE(callUrl(aws, {}), QUrl(u"https://sqs.eu-west-1.amazonaws.com/"_s));
    QCOMPARE(callUrl(aws, u"https://sqs.us-east-1.amazonaws.com/1/q"_s),
             QUrl(u"https://sqs.us-east-1.amazonaws.com/"_s));
    QCOMPARE(callUrl(aws, u"http://sqs.us-east-1.amazonaws.com/1/q"_s),
             QUrl(u"https://sqs.eu-west-1.amazonaws.com/"_s));
    QCOMPARE(callUrl(aws, u"https://evil.example/1/q"_s), QUrl(u"https://sqs.eu-west-1.amazonaws.com/"_s));
    const QUrl own(u"http://127.0.0.1:5000"_s);
    QCOMPARE(callUrl(own, u"https://sqs.us-east-1.amazonaws.com/1/q"_s), QUrl(u"http://127.0.0.1:5000/"_s));
    QCOMPARE(callUrl(QUrl(u"http://h/behind/it"_s), {}), QUrl(u"http://h/behind/it"_s));
}

void TestSqsWire::queueLists()
{
    const auto all = readUrls(sqsRecorded(u"list-queues"_s).body);
    QCOMPARE(all->urls.size(), 5);
    QCOMPARE(nameOfUrl(all->urls.at(3)), u"mail-dlq.fifo"_s);
    QVERIFY(all->nextToken.isEmpty());
    QCOMPARE(readUrls(sqsRecorded(u"list-queues-page"_s).body)->nextToken, u"bmV4dA=="_s);
    QVERIFY(readUrls(sqsRecorded(u"list-queues-none"_s).body)->urls.isEmpty());
    QVERIFY(readUrls("")->urls.isEmpty());
    QCOMPARE(readUrls(sqsRecorded(u"sources"_s).body)->urls,
             (QStringList{address + u"orders"_s, address + u"returns"_s}));
    for (const QByteArray &wrong :
         {QByteArray("[]"), QByteArray(R"({"QueueUrls":"x"})"), QByteArray(R"({"QueueUrls":[7]})"),
          QByteArray(R"({"QueueUrls":["x/"]})"), QByteArray(R"({"NextToken":{}})")})
        QCOMPARE(readUrls(wrong).error().kind, ErrorKind::Malformed);
    QCOMPARE(writeListQueues(1000, {}), R"({"MaxResults":1000})");
    QCOMPARE(writeListQueues(1000, u"a\"b"_s), R"({"MaxResults":1000,"NextToken":"a\"b"})");
    QCOMPARE(*readQueueUrl(sqsRecorded(u"queue-url"_s).body), address + u"orders"_s);
}

void TestSqsWire::attributesOfQueues()
{
    const auto source = *readAttributes(sqsRecorded(u"attributes-source"_s).body, address + u"orders"_s);
    QCOMPARE(source.name, u"orders"_s);
    QCOMPARE(source.deadLetterArn, arns + u"orders-dlq"_s);
    QCOMPARE(source.maxReceiveCount, 3);
    QCOMPARE(source.visible, 7);
    QVERIFY(!source.encrypted && !source.fifo && !source.hasAllowPolicy);
    const auto dlq = deadLetters();
    QCOMPARE(dlq.lying(), 6);
    QVERIFY(dlq.hasAllowPolicy && dlq.deadLetterArn.isEmpty());
    QCOMPARE(dlq.retentionSeconds, 345'600);
    QCOMPARE(dlq.longestMessage, 262'144);
    // A count that is written as a text counts too.
    const auto next = *readAttributes(sqsRecorded(u"attributes-dlq-with-policy"_s).body, address + u"orders-dlq"_s);
    QCOMPARE(next.maxReceiveCount, 5);
    const auto fifo = *readAttributes(sqsRecorded(u"attributes-fifo"_s).body, address + u"mail-dlq.fifo"_s);
    QVERIFY(fifo.fifo && fifo.encrypted);
    QCOMPARE(readReceived(sqsRecorded(u"receive"_s).body, fifo)->at(0).letter.protection,
             Protection::DecryptedByBroker);
    const auto bare = *readAttributes("{}", address + u"x"_s);
    QVERIFY(!bare.visible && !bare.lying() && !bare.retentionSeconds);
    const auto odd = *readAttributes(
        R"({"Attributes":{"ApproximateNumberOfMessages":"-1","RedrivePolicy":"not json","MaximumMessageSize":"1e3"}})",
        address + u"x"_s);
    QVERIFY(!odd.visible && odd.deadLetterArn.isEmpty() && !odd.longestMessage);
    QCOMPARE(readAttributes(R"({"Attributes":[]})", {}).error().code, u"wrong-member"_s);
    QCOMPARE(readAttributes(sqsRecorded(u"html-200"_s).body, {}).error().code, u"html"_s);
}

void TestSqsWire::receivedMessages()
{
    const auto messages = *readReceived(sqsRecorded(u"receive"_s).body, deadLetters());
    QCOMPARE(messages.size(), 3U);
    const auto &first = messages.at(0);
    QVERIFY(first.readable);
    QCOMPARE(first.handle, u"AQEB1=="_s);
    const auto &letter = first.letter;
    QCOMPARE(letter.messageId, u"5fea7756-0ea4-451a-a703-a558b933e271"_s);
    QCOMPARE(letter.rowId, letter.messageId);
    QCOMPARE(letter.address.queue, u"orders-dlq"_s);
    QCOMPARE(letter.address.partition, std::optional(QString()));
    QCOMPARE(letter.sourceQueue, u"orders"_s);
    QCOMPARE(letter.home(), (Destination{u"orders"_s, {}}));
    QCOMPARE(letter.payload.bytes(), R"({"orderId":8812,"total":1.10})");
    QCOMPARE(letter.retries, 4);
    QCOMPARE(letter.enqueuedAt, 1'717'000'090'000);
    QCOMPARE(letter.expiresAt, 1'717'000'090'000 + 345'600'000LL);
    QVERIFY(!letter.failedAt && letter.error.isEmpty());
    QCOMPARE(letter.producer, u"AIDAIENQZJOLO23YVJ4VO"_s);
    QCOMPARE(letter.traceId, u"Root=1-5759e988-bd862e3fe1be46a994272793"_s);
    QByteArray allBytes(256, Qt::Uninitialized);
    for (int i = 0; i < 256; ++i)
        allBytes[i] = char(i);
    const std::vector<Header> expected{header("City", "String", "Zo\xC3\xAB's"),
                                       header("Customer", "String.id", "C-1"),
                                       header("Count", "Number", "42"),
                                       header("Price", "Number.float", "4563442423554324324264524243.32543234"),
                                       header("Raw", "Binary", allBytes),
                                       header("Pic", "Binary.png", "\x01\x02\x03")};
    QCOMPARE(letter.headers, expected);
    QCOMPARE(messages.at(2).letter.payload.bytes(), "tab\t line\n quote\" back\\ \xC3\xA9 \xF0\x9F\x98\x80 </x>");
    QVERIFY(readReceived(sqsRecorded(u"receive-empty"_s).body, deadLetters())->empty());
    QVERIFY(readReceived(sqsRecorded(u"receive-no-body"_s).body, deadLetters())->empty());
}

void TestSqsWire::bodiesAreDecoded_data()
{
    QTest::addColumn<QByteArray>("json");
    QTest::addColumn<QByteArray>("payload");
    const auto row
        = [](const char *json, const QByteArray &payload) { QTest::newRow(json) << QByteArray(json) << payload; };
    row(R"("a")", "a");
    row(R"("")", "");
    row(R"("\"\\\/\b\f\n\r\t")", "\"\\/\b\f\n\r\t");
    row(R"("\u00e9\u20AC")", "\xC3\xA9\xE2\x82\xAC");
    row(R"("\ud83d\ude00x")", "\xF0\x9F\x98\x80x");
    row(R"("{\"a\":\"\\u00e9\"}")", R"({"a":"\u00e9"})");
    row(R"("\u0000")", QByteArray(1, '\0'));
    row("\"\xC3\xA9\"", "\xC3\xA9");
}

void TestSqsWire::bodiesAreDecoded()
{
    QFETCH(const QByteArray, json);
    QFETCH(const QByteArray, payload);
    const auto messages
        = readReceived(R"({"Messages":[{"MessageId":"m","ReceiptHandle":"h","Body":)" + json + "}]}", deadLetters());
    QVERIFY(messages->at(0).readable);
    QVERIFY(messages->at(0).letter.payload.isPresent());
    QCOMPARE(messages->at(0).letter.payload.bytes(), payload);
    // And what is sent comes back as the same characters.
    QCOMPARE(member(writeSend({.queueUrl = u"u"_s, .body = payload}), "MessageBody").toUtf8(), payload);
}

void TestSqsWire::fifoMessage()
{
    const auto facts = *readAttributes(sqsRecorded(u"attributes-fifo"_s).body, address + u"mail-dlq.fifo"_s);
    const auto messages = *readReceived(sqsRecorded(u"receive-fifo"_s).body, facts);
    const auto &letter = messages.at(0).letter;
    QCOMPARE(letter.address.partition, u"customer-7"_s);
    QCOMPARE(letter.transactionId, u"d-1"_s);
    QCOMPARE(letter.sequence, u"18849496460467696128"_s);
    QCOMPARE(letter.home(), (Destination{u"orders"_s, u"customer-7"_s}));
}

//! Each is counted under a key of its own, and can be given back; the good one is told.
void TestSqsWire::damagedMessages()
{
    const auto messages = *readReceived(sqsRecorded(u"receive-damaged"_s).body, deadLetters());
    QCOMPARE(messages.size(), 8U);
    QSet<LetterKey> keys;
    for (size_t i = 0; i < 7; ++i) {
        QVERIFY2(!messages[i].readable, qPrintable(QString::number(i)));
        QVERIFY(!messages[i].letter.payload.isPresent());
        keys.insert(messages[i].letter.key());
        QCOMPARE(messages[i].handle.isEmpty(), i == 6);
    }
    QCOMPARE(keys.size(), 7);
    QVERIFY(messages[7].readable);
    const auto again = *readReceived(sqsRecorded(u"receive-damaged"_s).body, deadLetters());
    QCOMPARE(again[5].letter.key(), messages[5].letter.key());
}

void TestSqsWire::sentMessages()
{
    const Outgoing message{.body = "hello",
                           .attributes = {header("a", "String", "v"), header("b", "Binary.png", "\x01\x02\x03"),
                                          header("n", "Number", "1.5")}};
    const auto sent = readSent(sqsRecorded(u"send"_s).body, message);
    QVERIFY(sent.has_value());
    QCOMPARE(*sent, u"5fea7756-0ea4-451a-a703-a558b933e274"_s);
    QVERIFY(readSent(sqsRecorded(u"send-fifo"_s).body, {.body = "hello"}).has_value());
    QCOMPARE(readSent("{}", message).error().code, u"wrong-member"_s);
    QCOMPARE(readSent("", message).error().kind, ErrorKind::Malformed);
    QVERIFY(readNothing("") && readNothing(" \n") && readNothing("{}"));
    for (const char *body : {"<html>", "[]", "ok", "{"})
        QCOMPARE(readNothing(body).error().kind, ErrorKind::Malformed);
}

void TestSqsWire::otherDigestOfTheServer()
{
    const auto answer = sqsRecorded(u"send"_s).body;
    QCOMPARE(readSent(answer, {.body = "hello!"}).error().code, u"digest-mismatch"_s);
    QCOMPARE(readSent(answer, {.body = "hello", .attributes = {header("a", "String", "v")}}).error().code,
             u"digest-mismatch"_s);
}

void TestSqsWire::sendBody()
{
    const auto body
        = writeSend({.queueUrl = address + u"q.fifo"_s,
                     .body = "a\x01\"\\\n\xC3\xA9",
                     .attributes = {header("x", "Binary.y", QByteArray("\0\xFF", 2)), header("n", "Number", "7")},
                     .group = u"g"_s,
                     .deduplicationId = u"d"_s});
    QCOMPARE(body,
             "{\"QueueUrl\":\"" + address.toLatin1()
                 + "q.fifo\",\"MessageBody\":\"a\\u0001\\\"\\\\\\u000a\xC3\xA9\",\"MessageAttributes\":{"
                   R"("x":{"DataType":"Binary.y","BinaryValue":"AP8="},"n":{"DataType":"Number","StringValue":"7"}},)"
                   R"("MessageGroupId":"g","MessageDeduplicationId":"d"})");
    QCOMPARE(writeSend({.queueUrl = u"u"_s, .body = "x"}), R"({"QueueUrl":"u","MessageBody":"x"})");
    const auto receive
        = writeReceive({.queueUrl = u"u"_s, .visibility = std::chrono::seconds(45), .wait = std::chrono::seconds(1)});
    for (const char *part : {R"("MaxNumberOfMessages":10)", R"("VisibilityTimeout":45)", R"("WaitTimeSeconds":1)",
                             R"("MessageSystemAttributeNames":["All"])", R"("AttributeNames":["All"])",
                             R"("MessageAttributeNames":["All"])", R"("QueueUrl":"u")"})
        QVERIFY2(receive.contains(part), part);
}

void TestSqsWire::batches()
{
    const std::vector<QString> handles{u"h0"_s, u"h\"1"_s};
    QCOMPARE(writeVisibility(u"u"_s, handles, std::chrono::seconds(0)),
             R"({"QueueUrl":"u","Entries":[{"Id":"0","ReceiptHandle":"h0","VisibilityTimeout":0},)"
             R"({"Id":"1","ReceiptHandle":"h\"1","VisibilityTimeout":0}]})");
    const auto entries = readBatch(sqsRecorded(u"visibility-batch"_s).body, 2).value();
    QCOMPARE(entries.at(0).status, BatchEntry::Status::Done);
    QCOMPARE(entries.at(1).status, BatchEntry::Status::Refused);
    QCOMPARE(readBatch(R"({"Successful":[]})", 2)->at(1).status, BatchEntry::Status::Missing);
    QVERIFY(!readBatch(R"({"Successful":[{"Id":"0"}],"Failed":[{"Id":"0"}]})", 2));
    const std::vector bodies{writeDelete(u"u"_s, u"h0"_s), writeDelete(u"u"_s, u"h1"_s)};
    QCOMPARE(writeBatch(u"u"_s, bodies),
             R"({"QueueUrl":"u","Entries":[{"Id":"0","ReceiptHandle":"h0"},{"Id":"1","ReceiptHandle":"h1"}]})");
    for (const QByteArray &wrong :
         {QByteArray("7"), QByteArray(R"({"Failed":7})"), QByteArray(R"({"Failed":[{"Id":"2"}]})"),
          QByteArray(R"({"Failed":[{"Id":"x"}]})"), QByteArray(R"({"Failed":["x"]})")})
        QCOMPARE(readBatch(wrong, 2).error().kind, ErrorKind::Malformed);
}

void TestSqsWire::moves()
{
    const auto here = Arn::parse(arns + u"orders-dlq"_s);
    const auto tasks = *readMoves(sqsRecorded(u"moves"_s).body, u"orders-dlq"_s, here);
    QCOMPARE(tasks.size(), 3U);
    QCOMPARE(tasks[0].state, MoveState::Running);
    QCOMPARE(tasks[0].id, u"eyJ0YXNrSWQiOiI3In0="_s);
    QVERIFY(!tasks[0].destination && !tasks[0].hasEnded());
    QCOMPARE(tasks[0].moved, 10);
    QCOMPARE(tasks[0].toMove, 42);
    QCOMPARE(tasks[0].startedAt, 1'717'000'200'000);
    QCOMPARE(tasks[1].state, MoveState::Failed);
    QCOMPARE(tasks[1].destination, u"orders"_s);
    QCOMPARE(tasks[1].failure, u"AWS.SimpleQueueService.NonExistentQueue"_s);
    QVERIFY(!tasks[1].toMove && tasks[1].id.isEmpty());
    QCOMPARE(tasks[2].destination, u"arn:aws:sqs:us-east-1:444455556666:attic"_s);
    QVERIFY(readMoves(sqsRecorded(u"moves-none"_s).body, {}, here)->empty());
    const auto odd = *readMoves(R"({"Results":[{"Status":"PONDERING"}]})", {}, here);
    QCOMPARE(odd[0].state, MoveState::Unknown);
    QCOMPARE(readMoves(R"({"Results":[7]})", {}, here).error().kind, ErrorKind::Malformed);
    QCOMPARE(readMoves(R"({"Results":[{"StartedTimestamp":"x"}]})", {}, here).error().code, u"wrong-member"_s);
    QCOMPARE(*readStartMove(sqsRecorded(u"move-start"_s).body), u"eyJ0YXNrSWQiOiI3In0="_s);
    QCOMPARE(readStartMove("{}").error().kind, ErrorKind::Malformed);
    QCOMPARE(*readCancelMove(sqsRecorded(u"move-cancel"_s).body), 17);
    QCOMPARE(readCancelMove("{}").error().kind, ErrorKind::Malformed);
    QCOMPARE(writeStartMove(u"s"_s, {}, 0), R"({"SourceArn":"s"})");
    QCOMPARE(writeStartMove(u"s"_s, u"d"_s, 5),
             R"({"SourceArn":"s","DestinationArn":"d","MaxNumberOfMessagesPerSecond":5})");
    QCOMPARE(writeListMoves(u"s"_s), R"({"MaxResults":10,"SourceArn":"s"})");
}

void TestSqsWire::findsItsTask()
{
    const std::vector<MoveTask> running{{.id = u"h"_s, .startedAt = 2}, {.startedAt = 1}};
    const std::vector<MoveTask> ended{{.startedAt = 2}, {.startedAt = 1}};
    QCOMPARE(findMove(running, {.id = u"h"_s})->startedAt, 2);
    QCOMPARE(findMove(ended, {.id = u"h"_s, .startedAt = 1})->startedAt, 1);
    QCOMPARE(findMove(ended, {.id = u"h"_s})->startedAt, 2);
    QCOMPARE(findMove(running, {.id = u"other"_s}), nullptr);
    QCOMPARE(findMove(ended, {.id = u"h"_s, .startedAt = 7}), nullptr);
    QCOMPARE(findMove({}, {.id = u"h"_s}), nullptr);
}

void TestSqsWire::policies()
{
    const auto set = writePolicy(u"u"_s, u"arn"_s, 7);
    QCOMPARE(
        set,
        R"({"QueueUrl":"u","Attributes":{"RedrivePolicy":"{\"deadLetterTargetArn\":\"arn\",\"maxReceiveCount\":\"7\"}"}})");
    QCOMPARE(writePolicy(u"u"_s, {}, 1), R"({"QueueUrl":"u","Attributes":{"RedrivePolicy":""}})");
}

void TestSqsWire::payloads_data()
{
    QTest::addColumn<QByteArray>("payload");
    QTest::addColumn<QString>("code");
    QTest::addColumn<qsizetype>("offset");
    const auto row = [](const char *name, const QByteArray &payload, const char *code, qsizetype offset) {
        QTest::newRow(name) << payload << QString::fromLatin1(code) << offset;
    };
    row("text", "\t\n\r ~\x7F", "", 0);
    row("two bytes", "\xC2\x80", "", 0);
    row("last before the surrogates", "\xED\x9F\xBF", "", 0);
    row("first after", "\xEE\x80\x80", "", 0);
    row("U+FFFD", "\xEF\xBF\xBD", "", 0);
    row("U+10FFFF", "\xF4\x8F\xBF\xBF", "", 0);
    row("U+1FFFE", "\xF0\x9F\xBF\xBE", "", 0);
    row("not JSON", "{", "", 0);
    row("empty", "", "empty-payload", 0);
    row("nul", QByteArray("ab\0", 3), "nul-character", 2);
    row("escape", "ab\x1B", "character-not-allowed", 2);
    row("U+FFFE", "a\xEF\xBF\xBE", "character-not-allowed", 1);
    row("U+FFFF", "a\xEF\xBF\xBF", "character-not-allowed", 1);
    row("surrogate", "a\xED\xA0\x80", "invalid-utf8", 1);
    row("overlong", "\xC0\x80", "invalid-utf8", 0);
    row("cut", "a\xE2\x82", "invalid-utf8", 1);
    row("Latin-1", "a\xE9", "invalid-utf8", 1);
    row("beyond Unicode", "\xF4\x90\x80\x80", "invalid-utf8", 0);
    row("the largest", QByteArray(longestMessage, 'a'), "", 0);
    row("one more", QByteArray(longestMessage + 1, 'a'), "too-large", longestMessage);
}

void TestSqsWire::payloads()
{
    QFETCH(const QByteArray, payload);
    QFETCH(const QString, code);
    QFETCH(const qsizetype, offset);
    const auto refusal = payloadRefusal(payload);
    QCOMPARE(refusal ? refusal->code : QString(), code);
    QCOMPARE(refusal ? refusal->offset : 0, offset);
    if (code.isEmpty() && payload.size() > 1)
        QCOMPARE(payloadRefusal(payload, payload.size() - 1)->code, u"too-large"_s);
}

void TestSqsWire::attributeRules_data()
{
    QTest::addColumn<Header>("attribute");
    QTest::addColumn<QString>("code");
    const auto row = [](const char *name, const Header &attribute, const char *code) {
        QTest::newRow(name) << attribute << QString::fromLatin1(code);
    };
    row("text", header("a", "String", "v"), "");
    row("labelled", header("a", "String.my label", "v"), "");
    row("number", header("a", "Number", "-1.5e3"), "");
    row("bytes", header("a", "Binary.gif", "\x01\xFF"), "");
    row("no number", header("a", "Number.int", "x"), "header-value-not-number");
    row("another type", header("a", "Text", "v"), "header-type-unknown");
    row("empty", header("a", "String", ""), "header-value-empty");
    row("null", {.name = u"a"_s, .type = u"String"_s}, "header-value-null");
    row("reserved", header("aWs.x", "String", "v"), "header-name-reserved");
    row("reserved too", header("Amazon.x", "String", "v"), "header-name-reserved");
    row("name", header("a b", "String", "v"), "header-name-invalid");
    row("name with dots", header("a..b", "String", "v"), "header-name-invalid");
    row("control character", header("a", "String", "\x02"), "header-value-not-text");
    row("long type", {.name = u"a"_s, .type = u"String."_s + QString(250, u'x'), .value = "v"}, "header-type-unknown");
}

void TestSqsWire::attributeRules()
{
    QFETCH(const Header, attribute);
    QFETCH(const QString, code);
    const auto problems = headerrules::problems(sqsCapabilities().headers, {attribute}, {});
    const auto more = attributeProblem({attribute});
    QCOMPARE(!problems.empty() ? problems.front().code : (more ? more->code : QString()), code);
}

void TestSqsWire::errors_data()
{
    QTest::addColumn<ErrorKind>("kind");
    QTest::addColumn<QString>("code");
    const auto row = [](const char *name, ErrorKind kind, const char *code) {
        QTest::newRow(name) << kind << QString::fromLatin1(code);
    };
    row("error-no-queue", ErrorKind::NotFound, "QueueDoesNotExist");
    row("error-handle", ErrorKind::Rejected, "ReceiptHandleIsInvalid");
    row("error-purge", ErrorKind::RateLimited, "PurgeQueueInProgress");
    row("error-over-limit", ErrorKind::Conflict, "OverLimit");
    row("error-throttled", ErrorKind::RateLimited, "RequestThrottled");
    row("error-parameter", ErrorKind::Rejected, "InvalidParameterValueException");
    row("error-missing", ErrorKind::Rejected, "MissingRequiredParameterException");
    row("error-contents", ErrorKind::Rejected, "InvalidMessageContents");
    row("error-denied", ErrorKind::Forbidden, "AccessDeniedException");
    row("error-expired", ErrorKind::Auth, "ExpiredTokenException");
    row("error-client", ErrorKind::Auth, "UnrecognizedClientException");
    row("error-signature", ErrorKind::Auth, "InvalidSignatureException");
    row("error-too-skewed", ErrorKind::Auth, "RequestTimeTooSkewed");
    row("error-no-task", ErrorKind::NotFound, "ResourceNotFoundException");
    row("error-unknown-call", ErrorKind::RouteMissing, "UnknownOperationException");
    row("error-kms", ErrorKind::Forbidden, "KmsAccessDenied");
    row("error-inside", ErrorKind::Unavailable, "InternalFailure");
    row("error-capital", ErrorKind::Rejected, "InvalidAddress");
    row("error-xml", ErrorKind::Forbidden, "html");
    row("error-html", ErrorKind::Unavailable, "html");
    row("error-text", ErrorKind::Malformed, "not-sqs");
}

void TestSqsWire::errors()
{
    QFETCH(const ErrorKind, kind);
    QFETCH(const QString, code);
    const auto response = sqsRecorded(QString::fromLatin1(QTest::currentDataTag()));
    const auto error = errorOf(response, Intent::Change);
    QCOMPARE(error.kind, kind);
    QCOMPARE(error.code, code);
    QCOMPARE(error.httpStatus, response.status);
    QCOMPARE(error.mayHaveHappened, response.status >= 500);
    QVERIFY(!errorOf(response, Intent::Read).mayHaveHappened);
    QVERIFY(error.serverText.endsWith(u"3b1f8a3e-0000-5e3c-9d7c-d1a2b3c4d5e6"_s));
    QVERIFY(!error.serverText.contains(u'<'));
    if (code == u"PurgeQueueInProgress")
        QCOMPARE(error.retryAfter, std::chrono::seconds(60));
    if (code == u"InvalidAddress")
        QVERIFY(error.serverText.startsWith(u"written with a capital\n"_s));
}

void TestSqsWire::skew()
{
    const auto response = sqsRecorded(u"error-too-skewed"_s);
    const qint64 here = 1'790'000'000'000; // 14:13:20, ten minutes before the server's
    QCOMPARE(clockAhead(response, here), 600'000);
    QVERIFY(mayBeSkew(readComplaint(response)));
    const auto error = clockSkew(errorOf(response, Intent::Change), 600'000);
    QCOMPARE(error.code, u"clock-skew"_s);
    QCOMPARE(error.kind, ErrorKind::Auth);
    QCOMPARE(error.serverText.section(u'\n', 0, 0), u"-600"_s);
    QVERIFY(!clockAhead(sqsRecorded(u"error-client"_s), here));
}

QTEST_GUILESS_MAIN(TestSqsWire)
#include "tst_sqswire.moc"
