// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/brokers/ezgh/scriptedezgh.h"

using namespace dlo;
using namespace dlo::test;
using namespace std::chrono_literals;

class TestEzghClient : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void requestsAsDocumented();
    void routesAsOverridden();
    void changesOnTheirOwnConnection();
    void listOfSeveralPages();
    void cursorsThatStandStill();
    void mayNotList();
    void enteredIdsReplaceAForbiddenList();
    void noCounts();
    void movesThatCannotBeJoined();
    void anotherRedrive();
    void startAnsweredOddly_data();
    void startAnsweredOddly();
    void tooMuch_data();
    void tooMuch();
    void removal();
    void removalThatFails_data();
    void removalThatFails();
    void keyOfThisMachine();
    void secretsAreHidden();
};

void TestEzghClient::requestsAsDocumented()
{
    ScriptedEzgh ezgh;
    ezgh.then(u"queues"_s);
    QVERIFY(await(ezgh.client().probe()).has_value());
    const auto first = ezgh.server().requests().front();
    QCOMPARE(first.header("Authorization"), QByteArray("Bearer key-12345"));
    QCOMPARE(first.header("Accept"), QByteArray("application/json"));
    QVERIFY(!first.has("Content-Type"));
    ezgh.then(u"peek"_s).then(u"peek-empty"_s);
    const auto page = await(ezgh.client().letters({.queue = u"dead"_s}, {}));
    QVERIFY(page && page->next && page->letters.size() == 4 && page->unreadable.size() == 2);
    QVERIFY(!await(ezgh.client().letters({.queue = u"dead"_s}, *page->next))->next);
    ezgh.then(u"redrive-running"_s).then(u"redrive-done"_s).then(u"redrive-running"_s).then(u"redrives"_s);
    const auto started = await(ezgh.client().mover()->startMove({.queue = u"dead"_s}));
    QVERIFY(started.has_value());
    QVERIFY(await(ezgh.client().mover()->startMove({.queue = u"dead"_s, .destination = u"emails"_s})).has_value());
    QVERIFY(await(ezgh.client().mover()->move(*started)).has_value());
    QCOMPARE(await(ezgh.client().mover()->moves(u"dead"_s))->size(), 2U);
    ezgh.then(u"queues"_s).thenBytes("{}");
    QVERIFY(await(ezgh.client().setPolicy(u"orders"_s, RedrivePolicy{u"dead"_s, 3})).has_value());
    ezgh.then(u"queues"_s).thenBytes("", "204 No Content");
    QVERIFY(await(ezgh.client().setPolicy(u"orders"_s, std::nullopt)).has_value());
    const auto d1 = u"/base/queues/"_s + ezghId(u"d1"_s);
    const auto a1 = u"/base/queues/"_s + ezghId(u"a1"_s);
    const QStringList expected{
        u"GET /base/queues?limit=100"_s,
        u"GET %1/messages?limit=100"_s.arg(d1),
        u"GET %1/messages?limit=100&cursor=MTIz"_s.arg(d1),
        u"POST %1/redrives {}"_s.arg(d1),
        u"POST %1/redrives {\"destinationQueueId\":\"%2\"}"_s.arg(d1, ezghId(u"a2"_s)),
        u"GET %1/redrives/%2"_s.arg(d1, ezghId(u"e1"_s)),
        u"GET %1/redrives?limit=100"_s.arg(d1),
        u"GET /base/queues?limit=100"_s,
        u"PATCH %1 {\"redrive\":{\"deadLetterQueue\":\"%2\",\"maxReceiveCount\":3}}"_s.arg(a1, ezghId(u"d1"_s)),
        u"GET /base/queues?limit=100"_s,
        u"PATCH %1 {\"redrive\":null}"_s.arg(a1)};
    QCOMPARE(ezgh.asked(), expected);
    QCOMPARE(ezgh.server().requests()[3].header("Content-Type"), QByteArray("application/json"));
}

void TestEzghClient::routesAsOverridden()
{
    ScriptedEzgh ezgh({{u"route.listQueues"_s, u"GET /projects/p/queues"_s},
                       {u"parameter.listLimit"_s, u"pageSize"_s},
                       {u"parameter.cursor"_s, u"after"_s},
                       {u"route.listRedrives"_s, u"GET /redrives/of/{queue}"_s},
                       {u"route.purge"_s, u"DELETE /queues/{queue}/messages"_s},
                       {u"confirmed.purge"_s, u"yes"_s}});
    ezgh.probed().then(u"redrives"_s).then(u"peek-empty"_s).thenBytes("", "202 Accepted");
    QVERIFY(await(ezgh.client().mover()->moves(u"dead"_s)).has_value());
    LetterCursor cursor;
    cursor.token = u"x y"_s;
    QVERIFY(await(ezgh.client().letters({.queue = u"dead"_s}, cursor)).has_value());
    QVERIFY(await(ezgh.client().purge(u"dead"_s, std::nullopt)).has_value());
    QCOMPARE(ezgh.server().requests().front().target, QByteArray("/base/projects/p/queues?pageSize=100"));
    const auto d1 = ezghId(u"d1"_s);
    QCOMPARE(ezgh.asked(),
             (QStringList{u"GET /base/redrives/of/%1?pageSize=100"_s.arg(d1),
                          u"GET /base/queues/%1/messages?limit=100&after=x%20y"_s.arg(d1),
                          u"DELETE /base/queues/%1/messages"_s.arg(d1)}));
}

//! A kept connection may be closed at the moment it is used, and the request repeated behind our back.
void TestEzghClient::changesOnTheirOwnConnection()
{
    ScriptedEzgh ezgh(allConfirmed);
    ezgh.probed().then(u"redrive-running"_s).then(u"queues"_s).thenBytes("{}");
    QVERIFY(await(ezgh.client().mover()->startMove({.queue = u"dead"_s})).has_value());
    QVERIFY(await(ezgh.client().setPolicy(u"orders"_s, std::nullopt)).has_value());
    for (const auto &request : ezgh.server().requests()) {
        if (request.verb != "GET")
            QCOMPARE(request.header("Connection").toLower(), QByteArray("close"));
    }
}

void TestEzghClient::listOfSeveralPages()
{
    ScriptedEzgh ezgh;
    ezgh.thenBytes(
            R"({"queues":[{"id":"1","name":"a","redrive":{"deadLetterQueue":"2","maxReceiveCount":1}}],"nextCursor":"c1"})")
        .thenBytes(R"({"queues":[],"nextCursor":"c2"})")
        .thenBytes(R"({"items":[{"id":"2","name":"b"},{"id":"1","name":"a"}]})");
    const auto queues = await(ezgh.client().queues());
    QVERIFY(queues.has_value());
    QCOMPARE(queues->size(), 2U); // one stood on two pages
    QCOMPARE(queues->back().sources, QStringList{u"a"_s});
    QCOMPARE(ezgh.asked().last(), u"GET /base/queues?limit=100&cursor=c2"_s);
}

//! A server that goes round in a circle is left.
void TestEzghClient::cursorsThatStandStill()
{
    ScriptedEzgh ezgh;
    ezgh.thenBytes(R"({"queues":[],"nextCursor":"c"})").thenBytes(R"({"queues":[],"nextCursor":"c"})");
    QCOMPARE(await(ezgh.client().queues()).error().code, u"cursor-stands-still"_s);
    ezgh.then(u"queues"_s).then(u"peek"_s).then(u"peek"_s);
    const auto page = await(ezgh.client().letters({.queue = u"dead"_s}, {}));
    QVERIFY(page && page->next);
    const auto again = await(ezgh.client().letters({.queue = u"dead"_s}, *page->next));
    QCOMPARE(again.error().code, u"cursor-stands-still"_s);
    QCOMPARE(again.error().kind, ErrorKind::Malformed);
}

//! A key that may not list may still look into a queue whose id a person knows.
void TestEzghClient::mayNotList()
{
    ScriptedEzgh ezgh;
    const QByteArray no = R"({"error":{"code":"permission_denied","message":"no"}})";
    ezgh.thenBytes(no, "403 No");
    const auto probed = await(ezgh.client().probe());
    QVERIFY(probed.has_value());
    QCOMPARE(probed->capabilities.can(Ability::ListQueues).reason, Reason::CredentialMayNot);
    ezgh.then(u"peek"_s);
    const auto page = await(ezgh.client().letters({.queue = u"q-77"_s}, {}));
    QVERIFY2(page.has_value(), page ? "" : qPrintable(page.error().code));
    QCOMPARE(page->letters.front().address.queue, u"q-77"_s);
    QCOMPARE(page->letters.front().sourceQueue, ezghId(u"a1"_s));
    QVERIFY(ezgh.asked().last().startsWith(u"GET /base/queues/q-77/messages"_s));
    QCOMPARE(ezgh.asked().size(), 2); // the list is not asked for again and again
    // But "all letters" needs it, and says so.
    ezgh.thenBytes(no, "403 No");
    QCOMPARE(await(ezgh.client().letters({}, {})).error().kind, ErrorKind::Forbidden);
    ezgh.then(u"queues"_s);
    QVERIFY(await(ezgh.client().queues()).has_value());
    QVERIFY(ezgh.client().info().capabilities.can(Ability::ListQueues));
    QCOMPARE(await(ezgh.client().letters({.queue = u"q-77"_s}, {})).error().kind,
             ErrorKind::Network); // looked up again
}

void TestEzghClient::enteredIdsReplaceAForbiddenList()
{
    ScriptedEzgh ezgh({{u"queues"_s, u"dlq live"_s}});
    const auto denied = [&ezgh]() -> ScriptedEzgh & { return ezgh.thenBytes("{}", "403 No"); };
    denied();
    QVERIFY(await(ezgh.client().probe()).has_value());
    denied().then(u"peek"_s);
    QCOMPARE(await(ezgh.client().role(u"dlq"_s)).value(), QueueRole::DeadLetter);
    denied().thenBytes(R"({"messages":[{"messageId":"m","body":"x"}]})");
    QCOMPARE(await(ezgh.client().role(u"live"_s)).value(), QueueRole::Unknown);
    denied().thenBytes("{}");
    QVERIFY(await(ezgh.client().setPolicy(u"live"_s, RedrivePolicy{u"dlq"_s, 4})).has_value());
    QVERIFY(ezgh.asked().last().startsWith(u"PATCH /base/queues/live"_s));
    denied();
    const auto queues = await(ezgh.client().queues()).value();
    QCOMPARE(queues.size(), 2U);
    QVERIFY(queues.front().sources.contains(u"live"_s));
    QVERIFY(queues.back().sources.isEmpty());
}

void TestEzghClient::noCounts()
{
    ScriptedEzgh ezgh;
    ezgh.then(u"queues-bare"_s).thenBytes(R"({"queues":[]})").then(u"queues-bare"_s).thenBytes(R"({"queues":[]})");
    const auto probed = await(ezgh.client().probe());
    QCOMPARE(probed->capabilities.can(Ability::Depth).reason, Reason::NotOfThisBroker);
    const auto depth = await(ezgh.client().depth());
    QVERIFY(depth && std::ranges::none_of(*depth, [](const DepthReading &r) { return r.depth.has_value(); }));
    ezgh.then(u"queues"_s);
    QVERIFY(await(ezgh.client().queues()).has_value());
    QCOMPARE(ezgh.client().info().capabilities.can(Ability::Depth).reason, Reason::None);
}

//! 409 redrive_active, and the one that runs cannot be found: nothing was started, and that is said.
void TestEzghClient::movesThatCannotBeJoined()
{
    const QByteArray active = R"({"error":{"code":"redrive_active","message":"one runs"}})";
    ScriptedEzgh ezgh;
    ezgh.probed();
    const auto start = [&ezgh] { return await(ezgh.client().mover()->startMove({.queue = u"dead"_s})); };
    ezgh.thenBytes(active, "409 X").thenBytes(R"({"redrives":[]})");
    ezgh.thenBytes(active, "409 X").thenBytes("", "503 X");
    for (int i = 0; i < 2; ++i) {
        const auto task = start();
        QCOMPARE(task.error().kind, ErrorKind::Conflict);
        QCOMPARE(task.error().code, u"redrive_active"_s);
        QVERIFY(!task.error().mayHaveHappened);
    }
    // Another conflict is not one to join.
    ezgh.thenBytes(R"({"error":{"code":"queue_in_use"}})", "409 X");
    QCOMPARE(start().error().code, u"queue_in_use"_s);
    ezgh.thenBytes(active, "409 X").then(u"redrives"_s);
    const auto joined = start();
    QVERIFY(joined && joined->joined);
    QCOMPARE(joined->id, u"e3"_s); // done, but not finished
}

void TestEzghClient::anotherRedrive()
{
    ScriptedEzgh ezgh;
    ezgh.probed().then(u"redrive-done"_s);
    const auto task = await(ezgh.client().mover()->move({.id = u"e9"_s, .queue = u"dead"_s}));
    QCOMPARE(task.error().code, u"another-redrive"_s);
    QVERIFY(!task.error().mayHaveHappened);
}

void TestEzghClient::startAnsweredOddly_data()
{
    QTest::addColumn<QByteArray>("status");
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<ErrorKind>("kind");
    QTest::addColumn<bool>("unknown");
    const auto row = [](const char *name, const char *status, const char *body, ErrorKind kind, bool unknown) {
        QTest::newRow(name) << QByteArray(status) << QByteArray(body) << kind << unknown;
    };
    row("nothing", "202 X", "", ErrorKind::Malformed, true);
    row("no id", "200 X", "{}", ErrorKind::Malformed, true);
    row("cut short", "201 X", R"({"id":"e1","status":"run)", ErrorKind::Malformed, true);
    row("a page", "200 X", "<html>", ErrorKind::Malformed, true);
    row("gateway", "504 X", "", ErrorKind::Unavailable, true);
    row("refused", "400 X", R"({"error":{"code":"queue_type_mismatch"}})", ErrorKind::Rejected, false);
    row("unknown key", "401 X", "", ErrorKind::Auth, false);
    row("too often", "429 X", "", ErrorKind::RateLimited, false);
    row("deleted", "404 X", R"({"error":{"code":"queue_not_found"}})", ErrorKind::NotFound, false);
    row("not there", "404 X", "", ErrorKind::RouteMissing, false);
}

void TestEzghClient::startAnsweredOddly()
{
    QFETCH(const QByteArray, status);
    QFETCH(const QByteArray, body);
    QFETCH(const ErrorKind, kind);
    QFETCH(const bool, unknown);
    ScriptedEzgh ezgh;
    ezgh.probed().thenBytes(body, status);
    const auto task = await(ezgh.client().mover()->startMove({.queue = u"dead"_s}));
    QVERIFY(!task);
    QCOMPARE(task.error().kind, kind);
    QCOMPARE(task.error().mayHaveHappened, unknown);
    QCOMPARE(ezgh.asked().size(), 1); // a start is never sent twice
    QVERIFY(ezgh.client().info().capabilities.can(Ability::MoveAll));
}

void TestEzghClient::tooMuch_data()
{
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<bool>("isWaitedOut");
    QTest::newRow("no code") << QByteArray() << true;
    QTest::newRow("rate limit") << QByteArray(R"({"error":{"code":"rate_limited"}})") << true;
    QTest::newRow("quota") << QByteArray(R"({"error":{"code":"quota_exceeded"}})") << false;
}

void TestEzghClient::tooMuch()
{
    QFETCH(const QByteArray, body);
    QFETCH(const bool, isWaitedOut);
    ScriptedEzgh ezgh;
    ezgh.client().throttle()->setSpeed(50);
    ezgh.client().throttle()->setPatience(1h);
    ezgh.probed().thenBytes(body, "429 X").then(u"peek"_s);
    QCOMPARE(await(ezgh.client().letters({.queue = u"dead"_s}, {})).has_value(), isWaitedOut);
    QCOMPARE(ezgh.asked().size(), isWaitedOut ? 2 : 1);
}

void TestEzghClient::removal()
{
    ScriptedEzgh ezgh(allConfirmed);
    ezgh.probed().then(u"queues"_s).thenBytes(R"({"messages":[{"messageId":"m-0","receiptHandle":"r-0"}]})");
    ezgh.then(u"received"_s).thenBytes("", "204 X");
    const auto receipt = await(ezgh.client().lease()->settle(scriptedLetter()));
    QVERIFY(receipt.has_value());
    QCOMPARE(receipt->status, RemoveStatus::Removed);
    const auto d1 = u"/base/queues/"_s + ezghId(u"d1"_s);
    const auto receive = u"POST %1/messages/receive {\"maxMessages\":10,\"visibilityTimeoutSeconds\":20}"_s.arg(d1);
    QCOMPARE(
        ezgh.asked(),
        (QStringList{u"GET /base/queues?limit=100"_s, receive, receive, u"DELETE %1/messages/r%2F1%3F"_s.arg(d1)}));
}

void TestEzghClient::removalThatFails_data()
{
    QTest::addColumn<QByteArrayList>("answers"); // "STATUS body"; "cut"
    QTest::addColumn<ErrorKind>("kind");
    QTest::addColumn<bool>("unknown");
    const QByteArray got = R"(200 {"messages":[{"messageId":"m-1","receiptHandle":"r"}]})";
    const auto row = [](const char *name, const QByteArrayList &answers, ErrorKind kind, bool unknown) {
        QTest::newRow(name) << answers << kind << unknown;
    };
    row("receive is cut", {"cut"}, ErrorKind::Network, false);
    row("receive fails", {"500 {}"}, ErrorKind::Unavailable, false);
    row("receive is forbidden", {"403 {}"}, ErrorKind::Forbidden, false);
    row("receive says nothing", {"200 {}"}, ErrorKind::Malformed, false);
    row("no receipt", {R"(200 {"messages":[{"messageId":"m-1"}]})"}, ErrorKind::Malformed, false);
    row("delete is cut", {got, "cut"}, ErrorKind::Network, true);
    row("delete fails", {got, "502 "}, ErrorKind::Unavailable, true);
    row("the receipt ran out", {got, R"(404 {"error":{"code":"receipt_not_found"}})"}, ErrorKind::Conflict, false);
    row("no such call", {got, "404 "}, ErrorKind::RouteMissing, false);
    row("the look is cut", {R"(200 {"messages":[]})", "cut"}, ErrorKind::Network, false);
    row("a row that cannot be read", {R"(200 {"messages":[]})", R"(200 {"messages":[{}],"nextCursor":null})"},
        ErrorKind::Conflict, false);
}

//! What went wrong before the delete is "not deleted"; what went wrong with it may have happened.
void TestEzghClient::removalThatFails()
{
    QFETCH(const QByteArrayList, answers);
    QFETCH(const ErrorKind, kind);
    QFETCH(const bool, unknown);
    ScriptedEzgh ezgh(allConfirmed);
    ezgh.probed().then(u"queues"_s);
    for (const auto &answer : answers) {
        if (answer == "cut")
            ezgh.thenCut();
        else
            ezgh.thenBytes(answer.mid(4), answer.left(3) + " X");
    }
    const auto receipt = await(ezgh.client().lease()->settle(scriptedLetter()));
    QVERIFY(!receipt);
    QCOMPARE(receipt.error().kind, kind);
    QCOMPARE(receipt.error().mayHaveHappened, unknown);
    QCOMPARE(ezgh.asked().size(), answers.size() + 1);
}

void TestEzghClient::keyOfThisMachine()
{
    qputenv("EZGH_API_KEY", " key-of-the-environment\n");
    ScriptedEzgh ezgh({}, {.kind = CredentialKind::Ambient});
    qunsetenv("EZGH_API_KEY");
    ezgh.probed();
    QCOMPARE(ezgh.server().requests().front().header("Authorization"), QByteArray("Bearer key-of-the-environment"));
    ScriptedEzgh none({}, {.kind = CredentialKind::Ambient});
    none.probed();
    QVERIFY(!none.server().requests().front().has("Authorization"));
}

//! A server, or what stands in front of it, may repeat what it was sent.
void TestEzghClient::secretsAreHidden()
{
    ScriptedEzgh ezgh;
    const QByteArray words = R"({"error":{"code":"odd","message":"the key key-12345 is not known"}})";
    ezgh.thenBytes(words, "401 X");
    const auto probed = await(ezgh.client().probe());
    QCOMPARE(probed.error().serverText, u"the key [secret] is not known"_s);
    ezgh.probed().thenBytes(words, "400 X").thenBytes(words, "400 X").then(u"queues"_s).thenBytes(words, "400 X");
    QVERIFY(!await(ezgh.client().letters({.queue = u"dead"_s}, {})).error().serverText.contains(u"12345"_s));
    QVERIFY(!await(ezgh.client().mover()->startMove({.queue = u"dead"_s})).error().serverText.contains(u"12345"_s));
    QVERIFY(!await(ezgh.client().setPolicy(u"orders"_s, std::nullopt)).error().serverText.contains(u"12345"_s));
}

QTEST_GUILESS_MAIN(TestEzghClient)
#include "tst_ezghclient.moc"
