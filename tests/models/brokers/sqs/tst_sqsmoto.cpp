// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/await.h"
#include "support/motoserver.h"

#include "brokers/deptharchive.h"
#include "brokers/jsonread.h"
#include "brokers/sqs/sqsclient.h"
#include "brokers/sqs/sqsmd5.h"

#include <QTimeZone>
#include <QUuid>

using namespace dlo;
using namespace dlo::sqs;
using namespace dlo::test;
using namespace Qt::StringLiterals;

namespace {

const Queue *named(const std::vector<Queue> &queues, const QString &name)
{
    const auto found = std::ranges::find(queues, name, &Queue::name);
    return found == queues.end() ? nullptr : &*found;
}

} // namespace

//! Against a server that others wrote.
class TestSqsMoto : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init();
    void deadLettersOfARealDeath();
    void manyLettersInPages();
    void attributesOfEveryType();
    void payloadsComeBackAsTheyWere_data();
    void payloadsComeBackAsTheyWere();
    void repairedAndSentBack();
    void removesTheOnesThatWereMeant();
    void fifo();
    void policies();
    void purge();
    void readsPastDepthsFromCloudWatch();
    void unknownQueue();
    void moveTasksAreMissing();

private:
    //! Creates a queue; the policy sends to a dead-letter queue what was received once.
    void create(const QString &name, const QString &deadLetterQueue = {});
    [[nodiscard]] Result<QByteArray> call(const QByteArray &operation, const QByteArray &body) const;
    [[nodiscard]] LetterPage read(const QString &queue) const;
    void send(const QString &queue, const QByteArray &payload, const QString &group = {},
              const std::vector<Header> &headers = {}) const;

    std::unique_ptr<MotoServer> m_moto;
    std::unique_ptr<SqsClient> m_client;
    std::shared_ptr<SqsLink> m_link;
    QString m_name; //!< new for each test: the server keeps what was made
};

void TestSqsMoto::initTestCase()
{
    m_moto = std::make_unique<MotoServer>();
    QVERIFY2(m_moto->isRunning(), m_moto->output().constData());
}

void TestSqsMoto::init()
{
    const BrokerEndpoint endpoint{
        .kind = u"sqs"_s,
        .url = m_moto->url(),
        .credential = {.kind = CredentialKind::AccessKey, .user = u"AKIDEXAMPLE"_s, .secret = Secret("secret-key")},
        .options = {{u"region"_s, u"eu-west-1"_s}}};
    m_client = std::make_unique<SqsClient>(endpoint, AwsEnvironment{});
    // No stall releases a message early. moto's short polls miss nothing; tst_boto3_client has the long ones.
    m_client->setPatience(
        {.poll = std::chrono::seconds(0), .linger = std::chrono::hours(1), .visibility = std::chrono::hours(1)});
    m_link = std::make_shared<SqsLink>(endpoint, AwsEnvironment{});
    m_name = u"q-"_s + QUuid::createUuid().toString(QUuid::Id128);
    QVERIFY(await(m_client->probe()).has_value());
}

Result<QByteArray> TestSqsMoto::call(const QByteArray &operation, const QByteArray &body) const
{
    return await(m_link->send({.operation = operation, .body = body}));
}

void TestSqsMoto::create(const QString &name, const QString &deadLetterQueue)
{
    QByteArray body = R"({"QueueName":")" + name.toLatin1() + R"(","Attributes":{"VisibilityTimeout":"0")";
    if (name.endsWith(u".fifo"_s))
        body += R"(,"FifoQueue":"true")";
    if (!deadLetterQueue.isEmpty())
        body += R"(,"RedrivePolicy":"{\"deadLetterTargetArn\":\"arn:aws:sqs:eu-west-1:123456789012:)"
            + deadLetterQueue.toLatin1() + R"(\",\"maxReceiveCount\":1}")";
    const auto made = call("CreateQueue", body + "}}");
    QVERIFY2(made.has_value(), qPrintable(made ? QString() : made.error().code + made.error().serverText));
}

LetterPage TestSqsMoto::read(const QString &queue) const
{
    LetterPage whole;
    for (const auto reader = m_client->read({.queue = queue}, ReadAhead::None); !reader->atEnd();) {
        auto page = await(reader->next(), 60'000);
        if (!page) {
            qWarning("%s", qPrintable(page.error().code));
            return {};
        }
        std::ranges::move(page->letters, std::back_inserter(whole.letters));
        std::ranges::move(page->unreadable, std::back_inserter(whole.unreadable));
        whole.unseen = page->unseen;
    }
    return whole;
}

void TestSqsMoto::send(const QString &queue, const QByteArray &payload, const QString &group,
                       const std::vector<Header> &headers) const
{
    const auto receipt = await(m_client->push({.to = {queue, group}, .payload = payload, .headers = headers}));
    QVERIFY2(receipt.has_value(), qPrintable(receipt ? QString() : receipt.error().code + receipt.error().serverText));
}

//! Received once too often, a message lies in the other queue, with its id and its attributes.
void TestSqsMoto::deadLettersOfARealDeath()
{
    create(m_name + u"-dlq"_s);
    create(m_name, m_name + u"-dlq"_s);
    send(m_name, R"({"orderId":1})", {}, {{u"Tenant"_s, u"String"_s, "acme"}});
    const auto queues = await(m_client->queues());
    QVERIFY(queues.has_value());
    QCOMPARE(named(*queues, m_name)->policy, (RedrivePolicy{m_name + u"-dlq"_s, 1}));
    QCOMPARE(named(*queues, m_name + u"-dlq"_s)->sources, QStringList{m_name});
    QCOMPARE(named(*queues, m_name)->pending, 1);
    // A consumer that gives up at once.
    const auto url = named(*queues, m_name)->id;
    const auto receive = writeReceive({.queueUrl = url, .visibility = std::chrono::seconds(0)});
    QVERIFY(call("ReceiveMessage", receive)->contains("acme"));
    QVERIFY(!call("ReceiveMessage", receive)->contains("acme"));
    const auto page = read(m_name + u"-dlq"_s);
    QCOMPARE(page.letters.size(), 1U);
    QCOMPARE(page.letters[0].payload.bytes(), R"({"orderId":1})");
    QCOMPARE(page.letters[0].headers.at(0), (Header{u"Tenant"_s, u"String"_s, "acme"}));
    QVERIFY(page.letters[0].enqueuedAt && page.letters[0].expiresAt);
    const auto depths = await(m_client->depth());
    const auto depth = std::ranges::find(*depths, m_name + u"-dlq"_s, &DepthReading::queue);
    QCOMPARE(depth->depth, 1);
}

void TestSqsMoto::manyLettersInPages()
{
    create(m_name);
    constexpr int count = 123;
    for (int i = 0; i < count; ++i)
        send(m_name, QByteArray::number(i));
    m_client->setPageRows(50);
    const auto page = read(m_name);
    QCOMPARE(page.letters.size(), size_t(count));
    QCOMPARE(page.unseen, 0);
    QSet<QByteArray> payloads;
    for (const auto &letter : page.letters) {
        payloads.insert(letter.payload.bytes());
        QCOMPARE(letter.retries, 1);
    }
    QCOMPARE(payloads.size(), count);
    // Given back: a second reading sees all of them.
    QCOMPARE(read(m_name).letters.size(), size_t(count));
}

void TestSqsMoto::attributesOfEveryType()
{
    create(m_name);
    QByteArray allBytes(256, Qt::Uninitialized);
    for (int i = 0; i < 256; ++i)
        allBytes[i] = char(i);
    const std::vector<Header> headers{{u"a-b_c.d"_s, u"String"_s, "Zo\xC3\xAB \"x\" \\"},
                                      {u"b"_s, u"String.my label"_s, "v"},
                                      {u"c"_s, u"Number"_s, "-1.50"},
                                      {u"d"_s, u"Number.float"_s, "4563442423554324324264524243.32543234"},
                                      {u"e"_s, u"Binary"_s, allBytes},
                                      {u"f"_s, u"Binary.png"_s, QByteArray("\0\xFF", 2)}};
    // The digests of that server are compared on the way.
    send(m_name, "x", {}, headers);
    const auto page = read(m_name);
    QVERIFY(page.unreadable.empty());
    auto back = page.letters.at(0).headers;
    std::ranges::sort(back, {}, &Header::name);
    QCOMPARE(back, headers);
}

void TestSqsMoto::payloadsComeBackAsTheyWere_data()
{
    QTest::addColumn<QByteArray>("payload");
    const auto row = [](const char *name, const QByteArray &payload) { QTest::newRow(name) << payload; };
    row("JSON with white space", "{ \"a\" : 1.10,\n\t\"a\": 1e2 }\r\n");
    row("escapes inside", R"({"a":"\u00e9\\ \" \/"})");
    row("text", "plain, with 'quotes' & <tags>");
    row("two and four bytes", "\xC3\xA9 \xF0\x9F\x98\x80");
    row("one character", "x");
    row("large", QByteArray(200'000, 'y'));
}

void TestSqsMoto::payloadsComeBackAsTheyWere()
{
    QFETCH(const QByteArray, payload);
    create(m_name);
    send(m_name, payload);
    QCOMPARE(read(m_name).letters.at(0).payload.bytes(), payload);
}

//! The main job: read, repair, send back, and only then delete.
void TestSqsMoto::repairedAndSentBack()
{
    create(m_name + u"-dlq"_s);
    create(m_name);
    send(m_name + u"-dlq"_s, R"({"version":7})", {}, {{u"k"_s, u"String"_s, "v"}});
    const auto letter = read(m_name + u"-dlq"_s).letters.at(0);
    const auto pushed = await(m_client->push(
        {.to = {m_name, {}}, .transactionId = u"fix-1"_s, .payload = R"({"version":6})", .headers = letter.headers}));
    QCOMPARE(pushed->status, PushStatus::Queued);
    QCOMPARE(await(m_client->lease()->settle(letter))->status, RemoveStatus::Removed);
    const auto arrived = read(m_name).letters.at(0);
    QCOMPARE(arrived.messageId, pushed->messageId);
    QCOMPARE(arrived.payload.bytes(), R"({"version":6})");
    QCOMPARE(arrived.headers, letter.headers);
    QVERIFY(read(m_name + u"-dlq"_s).letters.empty());
    QCOMPARE(await(m_client->lease()->settle(letter))->status, RemoveStatus::Gone);
}

void TestSqsMoto::removesTheOnesThatWereMeant()
{
    create(m_name);
    for (int i = 0; i < 35; ++i)
        send(m_name, QByteArray::number(i));
    const auto before = read(m_name).letters;
    int removed = 0;
    for (size_t i = 0; i < before.size(); i += 2) {
        const auto receipt = await(m_client->lease()->settle(before[i]));
        removed += receipt && receipt->status == RemoveStatus::Removed ? 1 : 0;
    }
    QCOMPARE(removed, 18);
    // In one's own hands still, for a moment.
    QTRY_VERIFY(read(m_name).letters.size() == 17U);
    for (const auto &letter : read(m_name).letters)
        QCOMPARE(letter.payload.bytes().toInt() % 2, 1);
}

void TestSqsMoto::fifo()
{
    const auto queue = m_name + u".fifo"_s;
    create(queue);
    send(queue, "first", u"customer-7"_s);
    send(queue, "second", u"customer-8"_s);
    const auto page = read(queue);
    QCOMPARE(page.letters.size(), 2U);
    QCOMPARE(page.letters[0].address.partition, u"customer-7"_s);
    QVERIFY(!page.letters[0].transactionId.isEmpty());
    QVERIFY(!page.letters[0].sequence.isEmpty());
    QCOMPARE(await(m_client->lease()->settle(page.letters[1]))->status, RemoveStatus::Removed);
    QTRY_VERIFY(read(queue).letters.size() == 1U);
    QCOMPARE(await(m_client->push({.to = {queue, {}}, .payload = "x"})).error().code, u"fifo-needs-group"_s);
}

void TestSqsMoto::policies()
{
    create(m_name + u"-dlq"_s);
    create(m_name);
    QVERIFY(await(m_client->setPolicy(m_name, RedrivePolicy{m_name + u"-dlq"_s, 12})).has_value());
    const auto with = await(m_client->queues());
    QCOMPARE(named(*with, m_name)->policy, (RedrivePolicy{m_name + u"-dlq"_s, 12}));
    QVERIFY(await(m_client->setPolicy(m_name + u"-dlq"_s, RedrivePolicy{m_name, 3})).has_value());
    QVERIFY(await(m_client->queues()).has_value());
    QCOMPARE(await(m_client->read({.queue = m_name + u"-dlq"_s}, ReadAhead::None)->next()).error().code,
             u"reading-moves-letters"_s);
    QVERIFY(await(m_client->setPolicy(m_name + u"-dlq"_s, std::nullopt)).has_value());
    QVERIFY(await(m_client->read({.queue = m_name + u"-dlq"_s}, ReadAhead::None)->next()).has_value());
}

void TestSqsMoto::purge()
{
    create(m_name);
    send(m_name, "x");
    QVERIFY(await(m_client->purge(m_name, {})).has_value());
    QVERIFY(read(m_name).letters.empty());
}

void TestSqsMoto::readsPastDepthsFromCloudWatch()
{
    constexpr EpochMs minute = 60'000;
    constexpr EpochMs hour = 60 * minute;
    const EpochMs now = QDateTime::currentMSecsSinceEpoch() / hour * hour;
    const AwsKeys keys = await(m_link->checkedKeys()).value();
    const auto put = [&](const QString &queue, EpochMs at, int depth) {
        const QString body
            = u"Action=PutMetricData&Version=2010-08-01&Namespace=AWS/SQS"
              "&%1.MetricName=ApproximateNumberOfMessagesVisible&%1.Dimensions.member.1.Name=QueueName"
              "&%1.Dimensions.member.1.Value=%2&%1.Timestamp=%3&%1.Value=%4"_s.arg(
                  u"MetricData.member.1"_s, queue,
                  QDateTime::fromMSecsSinceEpoch(at, QTimeZone::UTC).toString(Qt::ISODate), QString::number(depth));
        const auto request
            = m_link->credentials().queryRequest(m_moto->url(), body.toUtf8(), keys, SigV4("eu-west-1", "monitoring"));
        QCOMPARE(await(m_link->http().send(request)).value().status, 200);
    };
    put(m_name, now - 200 * hour, 44);
    put(m_name, now - 48 * hour, 300);
    put(m_name, now - 48 * hour + minute, 290);
    put(m_name, now - 5 * minute, 452);
    put(u"empty.fifo"_s, now - hour, 0);
    put(u"not-requested"_s, now - hour, 9);
    const auto depths
        = await(m_client->depthArchive()->pastDepths({u"idle"_s, m_name, u"empty.fifo"_s}, now - 300 * hour, now));
    QVERIFY(depths);
    const PastDepths expected{{m_name,
                               {{now - 199 * hour, 44, hour},
                                {now - 48 * hour + 15 * minute, 300, 15 * minute},
                                {now - 4 * minute, 452, minute}}},
                              {u"empty.fifo"_s, {{now - 59 * minute, 0, minute}}}};
    QCOMPARE(*depths, expected);
}

void TestSqsMoto::unknownQueue()
{
    const auto letters = await(m_client->read({.queue = m_name}, ReadAhead::None)->next());
    QCOMPARE(letters.error().kind, ErrorKind::NotFound);
    QCOMPARE(await(m_client->push({.to = {m_name, {}}, .payload = "x"})).error().kind, ErrorKind::NotFound);
}

//! That server has none: a reason, and no failure of anything else.
void TestSqsMoto::moveTasksAreMissing()
{
    create(m_name);
    const auto moves = await(m_client->mover()->moves(m_name));
    QVERIFY(!moves.has_value());
    QVERIFY(!moves.error().mayHaveHappened);
    QVERIFY(await(m_client->queues()).has_value());
}

QTEST_GUILESS_MAIN(TestSqsMoto)
#include "tst_sqsmoto.moc"
