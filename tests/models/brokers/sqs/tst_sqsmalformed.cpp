// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/scale.h"

#include "models/brokers/sqs/sqsrecorded.h"

#include "brokers/sqs/awstokens.h"
#include "brokers/sqs/sqserrors.h"
#include "brokers/sqs/sqsmoves.h"
#include "brokers/sqs/sqsqueues.h"
#include "brokers/sqs/sqswire.h"

#include <QRandomGenerator>
#include <QTest>

using namespace dlo;
using namespace dlo::sqs;
using namespace dlo::test;
using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype turns = scaled(4, 1);

//! How many readers took the bytes. With a \a turn only some are asked, and all of them over \c turns turns.
int readByAll(const QByteArray &body, std::optional<qsizetype> turn = std::nullopt)
{
    const QString url = u"https://sqs.eu-west-1.amazonaws.com/1/q"_s;
    const QueueFacts queue{.name = u"q"_s, .url = url, .arn = u"arn:aws:sqs:eu-west-1:1:q"_s, .retentionSeconds = 60};
    const Outgoing message{.body = "hello"};
    qsizetype reader = 0;
    const auto asks = [&] { return !turn || (*turn + reader++) % turns == 0; };
    int taken = 0;
    taken += asks() && readUrls(body) ? 1 : 0;
    taken += asks() && readQueueUrl(body) ? 1 : 0;
    taken += asks() && readAttributes(body, url) ? 1 : 0;
    taken += asks() && readReceived(body, queue) ? 1 : 0;
    taken += asks() && readBatch(body, 2) ? 1 : 0;
    taken += asks() && readSent(body, message) ? 1 : 0;
    taken += asks() && readMoves(body, u"q"_s, queue.parsedArn()) ? 1 : 0;
    taken += asks() && readStartMove(body) ? 1 : 0;
    taken += asks() && readCancelMove(body) ? 1 : 0;
    taken += asks() && tokens::readProcessOutput(Secret(body)) ? 1 : 0;
    taken += asks() && tokens::readAssumeRole({.status = 200, .body = body}) ? 1 : 0;
    return taken;
}

} // namespace

//! Answers that are cut, damaged, or not of SQS at all.
class TestSqsMalformed : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void cutAtEachByte_data();
    void cutAtEachByte();
    void damagedAtRandom_data();
    void damagedAtRandom();
    void wrongTypes();
    void deepAndLong();
};

void TestSqsMalformed::cutAtEachByte_data()
{
    QTest::addColumn<QByteArray>("body");
    for (const auto &name : allSqsRecorded())
        QTest::newRow(qPrintable(name)) << sqsRecorded(name).body;
}

//! No beginning of a JSON answer is an answer.
void TestSqsMalformed::cutAtEachByte()
{
    QFETCH(const QByteArray, body);
    QVERIFY(body.isEmpty() || body.startsWith('{') || readByAll(body) == 0);
    for (qsizetype at = 1; at < body.size(); ++at)
        QVERIFY2(readByAll(body.left(at), at) == 0, qPrintable(QString::number(at)));
    const auto whole = errorOf({.status = 400, .body = body}, Intent::Change);
    for (qsizetype at = 0; at < body.size(); ++at) {
        const auto cut = errorOf({.status = 400, .body = body.left(at)}, Intent::Change);
        QVERIFY(!cut.code.isEmpty());
        QVERIFY(cut.code == u"html" || cut.code == u"not-sqs" || cut.code == whole.code);
    }
}

void TestSqsMalformed::damagedAtRandom_data()
{
    cutAtEachByte_data();
}

//! What is still taken is whole in itself: a message has a body and a handle, or is called unreadable.
void TestSqsMalformed::damagedAtRandom()
{
    QFETCH(const QByteArray, body);
    QRandomGenerator random(4711);
    const QueueFacts queue{.name = u"q"_s};
    for (int round = 0; round < scaled(30, 300) && !body.isEmpty(); ++round) {
        QByteArray damaged = body;
        for (int i = random.bounded(1, 4); i > 0; --i)
            damaged[random.bounded(int(damaged.size()))] = char(random.bounded(256));
        const int taken = readByAll(damaged);
        QVERIFY(taken >= 0 && taken <= 12);
        const auto received = readReceived(damaged, queue);
        for (const auto &message : received ? *received : std::vector<Received>()) {
            QVERIFY(!message.letter.rowId.isEmpty());
            QCOMPARE(message.letter.payload.isPresent(), message.readable);
            QVERIFY(!message.readable || !message.handle.isEmpty());
        }
        QVERIFY(!errorOf({.status = 403, .body = damaged}, Intent::Read).code.isEmpty());
    }
}

void TestSqsMalformed::wrongTypes()
{
    for (const char *body : {"null", "true", "7", "\"x\"", "[]", "[{}]", "<html>", " ", "\xFF", "{\"a\":}"}) {
        QVERIFY2(!readAttributes(body, u"u/q"_s), body);
        QVERIFY2(!readSent(body, {}), body);
        QVERIFY2(!readStartMove(body), body);
        QVERIFY2(!readQueueUrl(body), body);
        QVERIFY2(!readBatch(body, 1), body);
        QVERIFY2(!readCancelMove(body), body);
    }
    for (const char *body : {"null", "7", "[]", R"({"Messages":7})", R"({"Messages":{}})", R"({"Messages":"x"})"}) {
        QCOMPARE(readReceived(body, {}).error().kind, ErrorKind::Malformed);
    }
}

void TestSqsMalformed::deepAndLong()
{
    const QByteArray deep = QByteArray(200'000, '[') + QByteArray(200'000, ']');
    QCOMPARE(readReceived(deep, {}).error().kind, ErrorKind::Malformed);
    const auto inside
        = readReceived(R"({"Messages":[{"MessageId":"m","ReceiptHandle":"h","Body":"b","MessageAttributes":)"
                           + QByteArray(90'000, '[') + QByteArray(90'000, ']') + "}]}",
                       {});
    QVERIFY(inside.has_value());
    QVERIFY(!inside->at(0).readable);
    QByteArray many = R"({"QueueUrls":[)";
    for (int i = 0; i < 50'000; ++i)
        many += (i == 0 ? "\"u/" : ",\"u/") + QByteArray::number(i) + '"';
    QCOMPARE(readUrls(many + "]}")->urls.size(), 50'000);
}

QTEST_GUILESS_MAIN(TestSqsMalformed)
#include "tst_sqsmalformed.moc"
