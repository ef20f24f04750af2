// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/brokers/sqs/stubbedsqs.h"
#include "base/core/requestthrottle.h"

#include <QLocale>
#include <QTimeZone>

using namespace dlo;
using namespace dlo::sqs;
using namespace dlo::test;
using namespace Qt::StringLiterals;

namespace {

enum class Asked
{
    Probe,
    Queues,
    Letters,
    Push,
    Remove,
    Purge,
    StartMove,
    CancelMove,
    SetPolicy,
    Depth
};

struct CallOf
{
    const char *name;
    Asked call;
    const char *operation; //!< the one that the fault meets
    bool change;
};
constexpr CallOf calls[] = {{"probe", Asked::Probe, "ListQueues", false},
                            {"queues", Asked::Queues, "ListQueues", false},
                            {"letters", Asked::Letters, "ReceiveMessage", false},
                            {"push", Asked::Push, "SendMessage", true},
                            {"remove, receiving", Asked::Remove, "ReceiveMessage", false},
                            {"remove, deleting", Asked::Remove, "DeleteMessage", true},
                            {"purge", Asked::Purge, "PurgeQueue", true},
                            {"start a move", Asked::StartMove, "StartMessageMoveTask", true},
                            {"cancel a move", Asked::CancelMove, "CancelMessageMoveTask", true},
                            {"set a policy", Asked::SetPolicy, "SetQueueAttributes", true},
                            {"depth", Asked::Depth, "ListQueues", false}};

template <typename T>
std::optional<Error> errorIn(const Result<T> &result)
{
    return result ? std::nullopt : std::optional(result.error());
}

std::optional<Error> carryOut(SqsClient &client, Asked call)
{
    switch (call) {
    case Asked::Probe:
        return errorIn(await(client.probe()));
    case Asked::Queues:
        return errorIn(await(client.queues()));
    case Asked::Letters:
        return errorIn(await(client.read({.queue = u"orders-dlq"_s}, ReadAhead::None)->next()));
    case Asked::Push:
        return errorIn(await(client.push({.to = {u"orders"_s, {}}, .payload = "x"})));
    case Asked::Remove:
        return errorIn(await(client.lease()->settle(StubbedSqs::letter(u"m-1"_s))));
    case Asked::Purge:
        return errorIn(await(client.purge(u"orders-dlq"_s, {})));
    case Asked::StartMove:
        return errorIn(await(client.mover()->startMove({.queue = u"orders-dlq"_s})));
    case Asked::CancelMove:
        return errorIn(await(client.mover()->cancelMove({.id = u"t"_s, .queue = u"orders-dlq"_s})));
    case Asked::SetPolicy:
        return errorIn(await(client.setPolicy(u"orders"_s, RedrivePolicy{u"orders-dlq"_s, 5})));
    case Asked::Depth:
        return errorIn(await(client.depth()));
    }
    return std::nullopt;
}

QByteArray dateField(EpochMs time)
{
    return "Date: "
        + QLocale::c()
              .toString(QDateTime::fromMSecsSinceEpoch(time, QTimeZone::UTC), u"ddd, dd MMM yyyy HH:mm:ss 'GMT'"_s)
              .toLatin1()
        + "\r\n";
}

//! With keys that a file gives, which another program may write anew.
struct AmbientSqs : StubbedSqs
{
    AwsEnvironment environment{.variables = {{u"AWS_ACCESS_KEY_ID"_s, u"ENVID"_s},
                                             {u"AWS_SECRET_ACCESS_KEY"_s, u"env-secret-env"_s},
                                             {u"AWS_SESSION_TOKEN"_s, u"env-token-env"_s}}};
    AmbientSqs()
    {
        client = std::make_unique<SqsClient>(
            BrokerEndpoint{.kind = u"sqs"_s, .url = stub.url(), .credential = {.kind = CredentialKind::Ambient}},
            environment);
        client->setPatience({.retries = 0, .poll = std::chrono::seconds(0), .linger = std::chrono::milliseconds(0)});
    }
};

} // namespace

//! Each call × each fault.
class TestSqsFaults : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void faults_data();
    void faults();
    void throttlingIsWaitedOut();
    void readsAreRepeatedChangesAreNot();
    void lostSendIsNotSentAgain();
    void endedSessionIsRenewed();
    void skewIsCorrected();
    void skewIsTold();
    void queueDeletedMeanwhile();
    void failedBatchesDoNoHarm();
    void errorInTheMiddleOfAReading();
    void noSecretInAnyError();
};

void TestSqsFaults::faults_data()
{
    QTest::addColumn<CallOf>("call");
    QTest::addColumn<SqsStub::Fault>("fault");
    QTest::addColumn<ErrorKind>("kind");
    QTest::addColumn<bool>("unknown"); // of a change
    struct Row
    {
        const char *name;
        SqsStub::Fault fault;
        ErrorKind kind;
        bool unknown;
    };
    const SqsStub::Fault page{.status = "502 Bad Gateway", .body = "<html>no</html>"};
    const SqsStub::Fault portal{.status = "200 OK", .body = "<html>log in</html>"};
    const SqsStub::Fault xml{.status = "403 Forbidden", .body = "<?xml version=\"1.0\"?><Error/>"};
    const Row rows[] = {
        {"no such queue", SqsStub::error("QueueDoesNotExist"), ErrorKind::NotFound, false},
        {"denied", SqsStub::error("AccessDeniedException", "403 Forbidden"), ErrorKind::Forbidden, false},
        {"signature", SqsStub::error("InvalidSignatureException", "403 Forbidden"), ErrorKind::Auth, false},
        {"unknown client", SqsStub::error("UnrecognizedClientException", "403 Forbidden"), ErrorKind::Auth, false},
        {"expired", SqsStub::error("ExpiredTokenException", "403 Forbidden"), ErrorKind::Auth, false},
        {"throttled", SqsStub::error("RequestThrottled", "403 Forbidden"), ErrorKind::RateLimited, false},
        {"over the limit", SqsStub::error("OverLimit", "403 Forbidden"), ErrorKind::Conflict, false},
        {"bad parameter", SqsStub::error("InvalidParameterValueException"), ErrorKind::Rejected, false},
        {"unknown call", SqsStub::error("UnknownOperationException"), ErrorKind::RouteMissing, false},
        {"failed inside", SqsStub::error("InternalFailure", "500 X"), ErrorKind::Unavailable, true},
        {"unavailable", SqsStub::error("ServiceUnavailable", "503 X"), ErrorKind::Unavailable, true},
        {"page of a proxy", page, ErrorKind::Unavailable, true},
        {"page instead of an answer", portal, ErrorKind::Malformed, true},
        {"XML of a proxy", xml, ErrorKind::Forbidden, false},
        {"no answer", {}, ErrorKind::Network, true},
        {"carried out, no answer", {.carriedOut = true}, ErrorKind::Network, true},
        {"cut answer", {.status = "200 OK", .body = "{", .cut = true}, ErrorKind::Network, true},
    };
    for (const auto &call : calls) {
        for (const auto &row : rows)
            QTest::addRow("%s: %s", call.name, row.name) << call << row.fault << row.kind << row.unknown;
    }
}

//! What is told as not done was not done: that is looked up in the server's books.
void TestSqsFaults::faults()
{
    QFETCH(const CallOf, call);
    QFETCH(const SqsStub::Fault, fault);
    QFETCH(const ErrorKind, kind);
    QFETCH(const bool, unknown);
    StubbedSqs sqs(3);
    sqs.client->setPatience({.retries = 0, .poll = std::chrono::seconds(0), .linger = std::chrono::milliseconds(0)});
    sqs.client->throttle()->setPatience({});
    const auto policy = sqs.stub.queue(u"orders"_s).attributes;
    sqs.stub.fault(QString::fromLatin1(call.operation), fault, 4);
    const auto error = carryOut(*sqs.client, call.call);
    // A credential that may not list queues may do all else: that is no failure of the connection.
    const bool mayNotList = call.call == Asked::Probe && kind == ErrorKind::Forbidden && fault.body.startsWith('{');
    // An answer without content is one: SetQueueAttributes and DeleteMessage tell nothing.
    QCOMPARE(error.has_value(), !mayNotList);
    if (!error)
        return;
    QCOMPARE(error->kind, kind);
    QCOMPARE(error->mayHaveHappened, call.change && unknown);
    QVERIFY(!error->code.isEmpty() || kind == ErrorKind::Network);
    if (!error->mayHaveHappened) {
        QCOMPARE(sqs.stub.queue(u"orders-dlq"_s).messages.size(), 3U);
        QVERIFY(sqs.stub.queue(u"orders"_s).messages.empty());
        QCOMPARE(sqs.stub.queue(u"orders"_s).attributes, policy);
    }
}

void TestSqsFaults::throttlingIsWaitedOut()
{
    StubbedSqs sqs(3);
    sqs.client->throttle()->setSpeed(50);
    sqs.client->throttle()->setPatience(std::chrono::minutes(9));
    sqs.stub.fault(u"SendMessage"_s, SqsStub::error("RequestThrottled", "403 Forbidden"), 4);
    QVERIFY(await(sqs.client->push({.to = {u"orders"_s, {}}, .payload = "x"})).has_value());
    QCOMPARE(sqs.stub.queue(u"orders"_s).messages.size(), 1U);
    QCOMPARE(sqs.stub.count(u"SendMessage"_s), 5);
    sqs.stub.fault(u"ReceiveMessage"_s, SqsStub::error("KmsThrottled", "400 X"), 4);
    QCOMPARE(sqs.all()->letters.size(), 3U);
    // Longer than anybody should wait without a word: it is told how long.
    sqs.stub.fault(u"ListQueues"_s, SqsStub::error("ThrottlingException", "400 X", "Retry-After: 600\r\n"));
    const auto error = await(sqs.client->queues()).error();
    QCOMPARE(error.retryAfter, std::chrono::seconds(600));
}

void TestSqsFaults::readsAreRepeatedChangesAreNot()
{
    StubbedSqs sqs(3);
    sqs.stub.fault(u"ReceiveMessage"_s, SqsStub::error("InternalFailure", "500 X"), 2);
    QCOMPARE(sqs.all()->letters.size(), 3U);
    sqs.stub.fault(u"SendMessage"_s, SqsStub::error("InternalFailure", "500 X"));
    QVERIFY(await(sqs.client->push({.to = {u"orders"_s, {}}, .payload = "x"})).error().mayHaveHappened);
    QCOMPARE(sqs.stub.count(u"SendMessage"_s), 1);
}

void TestSqsFaults::lostSendIsNotSentAgain()
{
    StubbedSqs sqs;
    sqs.stub.fault(u"SendMessage"_s, {.carriedOut = true});
    const auto error = await(sqs.client->push({.to = {u"orders"_s, {}}, .payload = "x"})).error();
    QVERIFY(error.mayHaveHappened);
    QCOMPARE(sqs.stub.queue(u"orders"_s).messages.size(), 1U);
    QCOMPARE(sqs.stub.count(u"SendMessage"_s), 1);
}

//! In the middle of a run: what was refused was not done, and is done with new keys.
void TestSqsFaults::endedSessionIsRenewed()
{
    AmbientSqs sqs;
    sqs.stub.fault(u"SendMessage"_s, SqsStub::error("ExpiredTokenException", "403 Forbidden"));
    QVERIFY(await(sqs.client->push({.to = {u"orders"_s, {}}, .payload = "x"})).has_value());
    QCOMPARE(sqs.stub.queue(u"orders"_s).messages.size(), 1U);
    QCOMPARE(sqs.stub.requests().back().headers.value("x-amz-security-token"), "env-token-env");
    QVERIFY(sqs.stub.requests().back().headers.value("authorization").contains("x-amz-security-token"));
    sqs.stub.fault(u"SendMessage"_s, SqsStub::error("ExpiredTokenException", "403 Forbidden"), 2);
    const auto error = await(sqs.client->push({.to = {u"orders"_s, {}}, .payload = "x"})).error();
    QCOMPARE(error.kind, ErrorKind::Auth);
    QCOMPARE(error.code, u"ExpiredTokenException"_s);
    QCOMPARE(sqs.stub.count(u"SendMessage"_s), 4);
}

void TestSqsFaults::skewIsCorrected()
{
    StubbedSqs sqs;
    const EpochMs server = QDateTime::currentMSecsSinceEpoch() + EpochMs(3600) * 1000;
    sqs.stub.fault(u"ListQueues"_s, SqsStub::error("InvalidSignatureException", "403 Forbidden", dateField(server)));
    QVERIFY(await(sqs.client->probe()).has_value());
    const auto signedAt = QDateTime::fromString(
        QString::fromLatin1(sqs.stub.requests().back().headers.value("x-amz-date")), u"yyyyMMdd'T'HHmmss'Z'"_s);
    QDateTime utc = signedAt;
    utc.setTimeZone(QTimeZone::UTC);
    QVERIFY(std::abs(utc.toMSecsSinceEpoch() - server) < 60'000);
    // A signature that is refused at the right time is refused for another reason.
    sqs.stub.fault(u"ListQueues"_s, SqsStub::error("InvalidSignatureException", "403 Forbidden", dateField(server)));
    sqs.stub.forget();
    QVERIFY(!await(sqs.client->probe()).has_value());
    QCOMPARE(sqs.stub.count(u"ListQueues"_s), 1);
}

void TestSqsFaults::skewIsTold()
{
    StubbedSqs sqs;
    const EpochMs server = QDateTime::currentMSecsSinceEpoch() - EpochMs(7200) * 1000;
    sqs.stub.fault(u"ListQueues"_s, SqsStub::error("RequestTimeTooSkewed", "403 Forbidden", dateField(server)), 2);
    const auto error = await(sqs.client->probe()).error();
    QCOMPARE(error.kind, ErrorKind::Auth);
    QCOMPARE(error.code, u"clock-skew"_s);
    bool ok = false;
    const auto seconds = error.serverText.section(u'\n', 0, 0).toInt(&ok);
    QVERIFY(ok && seconds > 7100 && seconds < 7300);
}

void TestSqsFaults::queueDeletedMeanwhile()
{
    StubbedSqs sqs(3);
    QVERIFY(await(sqs.client->queues()).has_value());
    sqs.stub.removeQueue(u"orders"_s);
    const auto error = await(sqs.client->push({.to = {u"orders"_s, {}}, .payload = "x"})).error();
    QCOMPARE(error.kind, ErrorKind::NotFound);
    QVERIFY(!error.mayHaveHappened);
    // While the list is read, too.
    sqs.stub.before = [&sqs](const SqsStub::Request &request) {
        if (request.operation == u"GetQueueAttributes")
            sqs.stub.removeQueue(u"orders-dlq"_s);
    };
    const auto queues = await(sqs.client->queues());
    QVERIFY(queues.has_value());
    QVERIFY(queues->empty());
}

//! What cannot be given back is healed by the broker's own clock; nothing else suffers.
void TestSqsFaults::failedBatchesDoNoHarm()
{
    StubbedSqs sqs(12);
    sqs.stub.fault(
        u"ChangeMessageVisibilityBatch"_s,
        {.status = "200 OK", .body = R"({"Failed":[{"Id":"0","SenderFault":false,"Code":"InternalError"}]})"});
    sqs.stub.fault(u"ChangeMessageVisibilityBatch"_s, {});
    const auto page = sqs.all();
    QVERIFY(page.has_value());
    QCOMPARE(page->letters.size(), 12U);
    // The entry that was refused was tried again, alone or not at all.
    QVERIFY(sqs.stub.count(u"ChangeMessageVisibilityBatch"_s) >= 3);
}

void TestSqsFaults::errorInTheMiddleOfAReading()
{
    StubbedSqs sqs(25);
    sqs.client->setPageRows(10);
    const auto reader = sqs.reader();
    const auto first = await(reader->next());
    sqs.stub.fault(u"ReceiveMessage"_s, SqsStub::error("AccessDeniedException", "403 Forbidden"));
    QCOMPARE(await(reader->next()).error().kind, ErrorKind::Forbidden);
    QTRY_COMPARE(sqs.stub.hidden(u"orders-dlq"_s), 0);
    QSet<QString> seen;
    for (const auto &letter : first->letters)
        seen.insert(letter.messageId);
    while (!reader->atEnd()) {
        const auto page = await(reader->next());
        QVERIFY(page.has_value());
        for (const auto &letter : page->letters)
            seen.insert(letter.messageId);
    }
    QCOMPARE(seen.size(), 25);
}

//! A server that repeats what it was sent, or what it knows.
void TestSqsFaults::noSecretInAnyError()
{
    for (const auto &call : calls) {
        StubbedSqs sqs(3);
        sqs.client->setPatience(
            {.retries = 0, .poll = std::chrono::seconds(0), .linger = std::chrono::milliseconds(0)});
        sqs.stub.fault(QString::fromLatin1(call.operation),
                       {.status = "400 X", .body = R"({"__type":"x#Told","message":"you are hush-hush-hush"})"}, 4);
        const auto error = carryOut(*sqs.client, call.call);
        QVERIFY2(error.has_value(), call.name);
        QVERIFY(error->serverText.contains(u"you are [secret]"_s));
    }
    AmbientSqs sqs;
    sqs.stub.fault(u"ListQueues"_s,
                   {.status = "400 X", .body = R"({"__type":"x#T","message":"env-token-env env-secret-env"})"});
    QCOMPARE(await(sqs.client->probe()).error().serverText, u"[secret] [secret]"_s);
}

QTEST_GUILESS_MAIN(TestSqsFaults)
#include "tst_sqsfaults.moc"
