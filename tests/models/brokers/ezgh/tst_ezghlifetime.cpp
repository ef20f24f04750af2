// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/brokers/ezgh/scriptedezgh.h"
#include "models/brokers/heldworkers.h"
#include "support/heldtimeout.h"
#include "support/scale.h"
#include "support/threadshare.h"

#include <QCoreApplication>

using namespace dlo;
using namespace dlo::test;

namespace {

QByteArray manyMessages(int count)
{
    QByteArray body = R"({"messages":[)";
    for (int i = 0; i < count; ++i)
        body += (i ? "," : "") + QByteArray(R"({"messageId":"m-)") + QByteArray::number(i)
            + R"(","body":"{\"some\":\"text \u00e9\"}","attributes":{"a":"b"},"sentAt":"2026-11-29T20:00:00Z","receiveCount":0,"state":"visible"})";
    return body + R"(],"nextCursor":null})";
}

QByteArray manyQueues(int count)
{
    QByteArray body = R"({"queues":[)";
    for (int i = 0; i < count; ++i)
        body += (i ? R"(,{"id":"q-)" : R"({"id":"q-)") + QByteArray::number(i)
            + R"(","name":"orders","type":"standard","redrive":{"deadLetterQueue":"q-0","maxReceiveCount":2}})";
    return body + "]}";
}

} // namespace

class TestEzghLifetime : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void lostAnswer_data();
    void lostAnswer();
    void endlessAnswerToAChange();
    void noAnswer();
    void closeResumesWaiters();
    void closeEndsTheWaitForAPeek();
    void destroyedWhileReading();
    void bigAnswersDoNotStopTheLoop_data();
    void bigAnswersDoNotStopTheLoop();
};

void TestEzghLifetime::lostAnswer_data()
{
    QTest::addColumn<QString>("call");
    QTest::addColumn<bool>("unknown");
    for (const auto *change : {"start", "policy", "push", "purge"})
        QTest::newRow(change) << QString::fromLatin1(change) << true;
    for (const auto *read : {"letters", "queues", "moves", "move", "depth"})
        QTest::newRow(read) << QString::fromLatin1(read) << false;
}

//! The connection is cut after the request: what was a change is unknown, and is not sent again.
void TestEzghLifetime::lostAnswer()
{
    QFETCH(const QString, call);
    QFETCH(const bool, unknown);
    ScriptedEzgh ezgh(allConfirmed);
    ezgh.probed();
    if (call == u"policy")
        ezgh.then(u"queues"_s);
    ezgh.thenCut();
    auto &client = ezgh.client();
    std::optional<Error> error;
    const auto keep = [&error](const auto &result) {
        if (!result)
            error = result.error();
    };
    if (call == u"start")
        keep(await(client.mover()->startMove({.queue = u"dead"_s})));
    else if (call == u"policy")
        keep(await(client.setPolicy(u"orders"_s, std::nullopt)));
    else if (call == u"push")
        keep(await(client.push({.to = {u"orders"_s, {}}, .payload = "1"})));
    else if (call == u"purge")
        keep(await(client.purge(u"dead"_s, std::nullopt)));
    else if (call == u"letters")
        keep(await(client.letters({.queue = u"dead"_s}, {})));
    else if (call == u"queues")
        keep(await(client.queues()));
    else if (call == u"moves")
        keep(await(client.mover()->moves(u"dead"_s)));
    else if (call == u"move")
        keep(await(client.mover()->move({.id = u"e1"_s, .queue = u"dead"_s})));
    else
        keep(await(client.depth()));
    QVERIFY(error.has_value());
    QCOMPARE(error->kind, ErrorKind::Network);
    QCOMPARE(error->mayHaveHappened, unknown);
    if (unknown)
        QCOMPARE(ezgh.asked().size(), call == u"policy" ? 2 : 1);
}

//! More than any broker says to a change is not read to its end: what became of it is unknown.
void TestEzghLifetime::endlessAnswerToAChange()
{
    ScriptedEzgh ezgh;
    ezgh.probed();
    ezgh.server().then({RawStep::read(), RawStep::write("HTTP/1.1 200 OK\r\nContent-Length: 90000000\r\n\r\n["),
                        RawStep::flood(QByteArray(qsizetype(64) * 1024, ' '))});
    const auto error = await(ezgh.client().mover()->startMove({.queue = u"dead"_s})).error();
    QCOMPARE(error.kind, ErrorKind::TooLarge);
    QCOMPARE(error.serverText, u"> 16 MiB"_s);
    QVERIFY(error.mayHaveHappened);

    ezgh.server().then({RawStep::read(), RawStep::write("HTTP/1.1 200 OK\r\nContent-Length: 9000000000\r\n\r\n[")});
    QCOMPARE(await(ezgh.client().queues()).error().serverText, u"> 256 MiB"_s);
}

void TestEzghLifetime::noAnswer()
{
    ScriptedEzgh ezgh;
    ezgh.probed();
    ezgh.client().setPatience(test::HeldTimeout::interval);
    const test::HeldTimeout held([&ezgh](QTimer &) { return ezgh.server().waiting() > 0; });
    ezgh.server().always({RawStep::read(), RawStep::wait()});
    const auto started = await(ezgh.client().mover()->startMove({.queue = u"dead"_s}));
    QCOMPARE(started.error().kind, ErrorKind::Timeout);
    QVERIFY(started.error().mayHaveHappened);
    QVERIFY(!await(ezgh.client().letters({.queue = u"dead"_s}, {})).error().mayHaveHappened);
}

void TestEzghLifetime::closeResumesWaiters()
{
    ScriptedEzgh ezgh(allConfirmed);
    ezgh.probed();
    ezgh.server().always({RawStep::read(), RawStep::wait()});
    int cancelled = 0;
    const auto count = [&cancelled](auto result) {
        if (!result && result.error().kind == ErrorKind::Cancelled)
            ++cancelled;
    };
    auto &client = ezgh.client();
    client.queues().then(count);
    client.letters({}, {}).then(count);
    client.letters({.queue = u"dead"_s}, {}).then(count);
    client.mover()->startMove({.queue = u"dead"_s}).then(count);
    client.mover()->move({.id = u"e1"_s, .queue = u"dead"_s}).then(count);
    client.mover()->moves(u"dead"_s).then(count);
    client.setPolicy(u"orders"_s, std::nullopt).then(count);
    client.push({.to = {u"orders"_s, {}}, .payload = "1"}).then(count);
    client.lease()->settle(scriptedLetter()).then(count);
    client.purge(u"dead"_s, std::nullopt).then(count);
    client.depth().then(count);
    client.probe().then(count);
    QTRY_VERIFY(ezgh.server().waiting() > 3);
    client.close();
    QCOMPARE(cancelled, 12);
    QCOMPARE(await(client.letters({}, {})).error().kind, ErrorKind::Cancelled);
    QCOMPARE(await(client.details({})).error().kind, ErrorKind::Cancelled);
    QCOMPARE(await(client.groups()).error().kind, ErrorKind::Cancelled);
    client.close();
}

//! The clock is the real one here: the wait would be seconds long.
void TestEzghLifetime::closeEndsTheWaitForAPeek()
{
    ScriptedEzgh ezgh;
    ezgh.probed();
    ezgh.client().throttle()->setPatience(RequestThrottle::usualPatience);
    ezgh.thenBytes("", "429 X", "Retry-After: 9\r\n");
    std::optional<Result<LetterPage>> page;
    ezgh.client().letters({.queue = u"dead"_s}, {}).then([&page](auto result) { page = std::move(result); });
    QTRY_VERIFY(ezgh.client().throttle()->isLimiting());
    QVERIFY(!page);
    ezgh.client().close();
    QVERIFY(page.has_value());
    QCOMPARE(page->error().kind, ErrorKind::Cancelled);
}

//! The client goes while a worker reads its list: the waiting coroutine ends without it.
void TestEzghLifetime::destroyedWhileReading()
{
    ScriptedEzgh ezgh;
    ezgh.probed().thenBytes(manyMessages(1000));
    test::holdWorkersFor(ezgh.client());
    std::optional<Result<LetterPage>> page;
    ezgh.client().letters({.queue = u"dead"_s}, {}).then([&page](auto result) { page = std::move(result); });
    QObject context;
    QObject::connect(&ezgh.client(), &Broker::exchanged, &context, [&] {
        QMetaObject::invokeMethod(&context, [&ezgh] { ezgh.destroyClient(); }, Qt::QueuedConnection);
    });
    QTRY_VERIFY(page.has_value());
    QVERIFY(!*page);
    QCOMPARE(page->error().kind, ErrorKind::Cancelled);
}

void TestEzghLifetime::bigAnswersDoNotStopTheLoop_data()
{
    QTest::addColumn<bool>("letters");
    QTest::addColumn<QByteArray>("body");
    QTest::newRow("letters") << true << manyMessages(test::scaled(3'000, 60'000));
    QTest::newRow("queues") << false << manyQueues(test::scaled(10'000, 40'000));
}

void TestEzghLifetime::bigAnswersDoNotStopTheLoop()
{
    QFETCH(const bool, letters);
    QFETCH(const QByteArray, body);
    ScriptedEzgh ezgh;
    ezgh.probed().thenBytes(body);
    const ThreadShare share;
    if (letters)
        QCOMPARE(await(ezgh.client().letters({.queue = u"dead"_s}, {}))->letters.size(), test::scaled(3'000U, 60'000U));
    else
        QCOMPARE(await(ezgh.client().queues())->size(), test::scaled(10'000U, 40'000U));
    QCOMPARE_LT(share.value(), 0.7);
}

QTEST_GUILESS_MAIN(TestEzghLifetime)
#include "tst_ezghlifetime.moc"
