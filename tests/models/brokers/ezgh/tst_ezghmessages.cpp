// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// Sending, and what is only inferred, once the user has enabled it: receive and delete, purge.

#include "models/brokers/ezgh/ezghpractice.h"

#include "brokers/actionpreview.h"
#include "base/core/errorcode.h"

using namespace dlo;
using namespace dlo::test;
using practice::EzghWorld;
using namespace std::chrono_literals;
namespace names = dlo::practice::ezghnames;

namespace {

const auto dead = QString::fromLatin1(names::dead);
const auto paymentsDead = QString::fromLatin1(names::paymentsDead);

} // namespace

class TestEzghMessages : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void pushed_data();
    void pushed();
    void pushedToFifo();
    void fifoDeduplicates();
    void refusedResendStaysUnknown();
    void notPushed_data();
    void notPushed();
    void removed();
    void removedFromFifo();
    void heldByAnother();
    void notFromAQueueThatMovesOn();
    void purged();
    void curlLines();
};

void TestEzghMessages::pushed_data()
{
    QTest::addColumn<QByteArray>("payload");
    QTest::newRow("JSON as it is") << QByteArray("{ \"b\" : 1.10,\r\n\"a\":[1e2,\t\"\\u00e9\"], \"a\":0 }");
    QTest::newRow("not JSON") << QByteArray("version=7;\x01 \"quoted\" back\\slash");
    QTest::newRow("Unicode") << QByteArray("caf\u00e9 \U0001F4E6 \u2028");
    QTest::newRow("nul") << QByteArray("a\0b", 3);
    QTest::newRow("empty") << QByteArray("");
    QTest::newRow("256 KiB with its attributes") << QByteArray(256 * 1024 - 7, '"');
}

//! What is sent is what lies there, byte for byte.
void TestEzghMessages::pushed()
{
    QFETCH(const QByteArray, payload);
    EzghPractice practice({});
    const auto receipt
        = await(practice.client->push({.to = {u"orders"_s, {}},
                                       .transactionId = u"fix-1"_s,
                                       .payload = payload,
                                       .headers = {{u"b"_s, u"string"_s, "1"}, {u"a \"x\""_s, u"string"_s, ""}}}));
    QVERIFY2(receipt.has_value(), receipt ? "" : qPrintable(receipt.error().code));
    QCOMPARE(receipt->status, PushStatus::Queued);
    const auto there = practice.lying(names::orders);
    QCOMPARE(there.size(), 1U);
    QCOMPARE(there.front().body, payload);
    QCOMPARE(receipt->messageId.toLatin1(), there.front().id);
    const practice::EzghMessage::Attributes attributes{{"b", "1"}, {"a \"x\"", ""}};
    QVERIFY(there.front().attributes == attributes);
}

void TestEzghMessages::pushedToFifo()
{
    EzghPractice practice({.options = everythingConfirmed});
    const PushItem item{.to = {u"payments.fifo"_s, u"customer-1"_s}, .payload = "1"};
    QVERIFY(await(practice.client->push(item)).has_value());
    QCOMPARE(practice.lying(names::payments).front().group, QByteArray("customer-1"));
    // From there to a standard queue: it has no groups, and the push has none.
    QVERIFY(await(practice.client->push({.to = {u"orders"_s, u"customer-1"_s}, .payload = "1"})).has_value());
    QVERIFY(practice.lying(names::orders).front().group.isEmpty());
}

void TestEzghMessages::fifoDeduplicates()
{
    EzghPractice practice({});
    const PushItem item{.to = {u"payments.fifo"_s, u"customer-1"_s}, .transactionId = u"fix-1"_s, .payload = "1"};
    QCOMPARE(await(practice.client->dedupWindow(item.to.queue)), 300s);
    QCOMPARE(await(practice.client->dedupWindow(u"orders"_s)), 0s);
    QCOMPARE(await(practice.client->push(item))->status, PushStatus::Queued);
    practice.pass(299s);
    QCOMPARE(await(practice.client->push(item))->status, PushStatus::Duplicate);
    practice.pass(1s);
    QCOMPARE(await(practice.client->push(item))->status, PushStatus::Queued);
    QCOMPARE(practice.lying(names::payments).size(), 2U);
}

void TestEzghMessages::refusedResendStaysUnknown()
{
    EzghPractice practice({});
    practice.broker.arm(practice::Fault::CommitThenDrop, 1, 0, "POST");
    practice.client->setClock({.wait = [&practice](std::chrono::milliseconds) -> QCoro::Task<bool> {
        practice.broker.arm(practice::Fault::Forbidden, 1, 0, "POST");
        co_return true;
    }});
    const auto receipt = await(practice.client->pushOnce({.to = {u"orders"_s, {}}, .payload = "1"}, {.text = "k"}));
    QVERIFY(!receipt && receipt.error().mayHaveHappened);
    QCOMPARE(practice.lying(names::orders).size(), 1U);
}

void TestEzghMessages::notPushed_data()
{
    QTest::addColumn<PushItem>("item");
    QTest::addColumn<QString>("code");
    const Destination to{u"orders"_s, {}};
    QTest::newRow("not UTF-8") << PushItem{.to = to, .payload = "caf\xE9"} << u"invalid-utf8"_s;
    QTest::newRow("half a pair") << PushItem{.to = to, .payload = "\xED\xA0\xBD"} << u"invalid-utf8"_s;
    QTest::newRow("too large") << PushItem{.to = to, .payload = QByteArray(256 * 1024 + 1, 'x')} << u"too-large"_s;
    QTest::newRow("too large with attributes")
        << PushItem{.to = to, .payload = QByteArray(256 * 1024 - 2, 'x'), .headers = {{u"é"_s, u"string"_s, "1"}}}
        << u"too-large"_s;
    QTest::newRow("no queue") << PushItem{.payload = "1"} << u"no-queue"_s;
    QTest::newRow("no such queue") << PushItem{.to = {u"nowhere"_s, {}}, .payload = "1"} << u"unknown-queue"_s;
    QTest::newRow("no group") << PushItem{.to = {u"payments.fifo"_s, {}}, .payload = "1"} << u"fifo-needs-group"_s;
    QTest::newRow("reserved") << PushItem{.to = to,
                                          .payload = "1",
                                          .headers = {{u"ezgh.sourceQueue"_s, u"string"_s, "x"}}}
                              << u"header-name-reserved"_s;
    QTest::newRow("null header") << PushItem{.to = to, .payload = "1", .headers = {{u"a"_s, u"string"_s, std::nullopt}}}
                                 << u"header-value-null"_s;
    QTest::newRow("no string") << PushItem{.to = to, .payload = "1", .headers = {{u"a"_s, u"json"_s, "1.5"}}}
                               << u"header-type-unknown"_s;
    QTest::newRow("header not UTF-8") << PushItem{.to = to, .payload = "1", .headers = {{u"a"_s, u"string"_s, "\xE9"}}}
                                      << u"header-value-not-text"_s;
    QTest::newRow("twice") << PushItem{.to = to,
                                       .payload = "1",
                                       .headers = {{u"a"_s, u"string"_s, "1"}, {u"a"_s, u"string"_s, "2"}}}
                           << u"header-name-repeated"_s;
}

//! Said before anything is sent.
void TestEzghMessages::notPushed()
{
    QFETCH(const PushItem, item);
    EzghPractice practice({.options = everythingConfirmed});
    const auto receipt = await(practice.client->push(item));
    QVERIFY(!receipt);
    QTEST(receipt.error().code.text(), "code");
    QVERIFY(!receipt.error().mayHaveHappened);
    const auto previewed = await(practice.client->preview()->addPush({.item = item}));
    QCOMPARE(!previewed, receipt.error().code == ErrorCode::TooLarge);
    QVERIFY(practice.lying(names::orders).empty() && practice.lying(names::payments).empty());
}

//! The wanted one is deleted; those that were held while it was looked for come back.
void TestEzghMessages::removed()
{
    EzghPractice practice({.letters = 100, .options = everythingConfirmed});
    const auto letters = practice.all(dead);
    const auto wanted = std::ranges::find_if(letters.rbegin(), letters.rend(), [](const DeadLetter &letter) {
        return letter.state == LetterState::Visible; // one of the last: it takes several batches
    });
    const auto receipt = await(practice.client->lease()->settle(*wanted));
    QVERIFY2(receipt.has_value(), receipt ? "" : qPrintable(receipt.error().code));
    QCOMPARE(receipt->status, RemoveStatus::Removed);
    const auto left = practice.lying(names::dead);
    QCOMPARE(left.size(), letters.size() - 1);
    QVERIFY(std::ranges::none_of(left, [&](const auto &m) { return m.id == wanted->messageId.toLatin1(); }));
    practice.pass(21s);
    for (const auto &letter : practice.all(dead)) {
        const auto before = std::ranges::find(letters, letter.messageId, &DeadLetter::messageId);
        QCOMPARE(letter.state, before->state);
    }
    QCOMPARE(await(practice.client->lease()->settle(*wanted))->status, RemoveStatus::Gone);
    QCOMPARE(practice.lying(names::dead).size(), left.size());
}

void TestEzghMessages::removedFromFifo()
{
    EzghPractice practice({.letters = 50, .options = everythingConfirmed});
    const auto letter = practice.all(paymentsDead).back();
    const auto receipt = await(practice.client->lease()->settle(letter));
    QVERIFY2(receipt.has_value(), receipt ? "" : qPrintable(receipt.error().code));
    practice.pass(21s);
    // While one of its group is held, nobody gets those behind it: too far behind is out of reach.
    practice.broker.with([](EzghWorld &world) {
        for (int i = 0; i < 15; ++i)
            world.send(*world.named(names::paymentsDead), {.body = "1", .group = "long"});
    });
    const auto last = practice.all(paymentsDead).back();
    QCOMPARE(await(practice.client->lease()->settle(last)).error().code, u"not-reached"_s);
}

void TestEzghMessages::heldByAnother()
{
    EzghPractice practice({.letters = 100, .options = everythingConfirmed});
    const auto letters = practice.all(dead);
    const auto held = std::ranges::find(letters, LetterState::InFlight, &DeadLetter::state);
    QVERIFY(held != letters.end());
    const auto receipt = await(practice.client->lease()->settle(*held));
    QVERIFY(!receipt);
    QCOMPARE(receipt.error().code, u"held-by-another"_s);
    QCOMPARE(receipt.error().kind, ErrorKind::Conflict);
    QVERIFY(!receipt.error().mayHaveHappened);
    QCOMPARE(practice.lying(names::dead).size(), letters.size());
}

//! Receiving counts, and what was received too often is moved: so nothing is received.
void TestEzghMessages::notFromAQueueThatMovesOn()
{
    EzghPractice practice({.options = everythingConfirmed});
    QVERIFY(await(practice.client->setPolicy(dead, RedrivePolicy{u"emails"_s, 1})).has_value());
    const auto letter = practice.all(dead).front();
    QCOMPARE(await(practice.client->lease()->settle(letter)).error().code, u"reading-moves-letters"_s);
    for (const auto &message : practice.lying(names::dead))
        QCOMPARE(message.receiveCount, 0);
}

void TestEzghMessages::purged()
{
    EzghPractice practice({.options = everythingConfirmed});
    const auto others = practice.lying(names::paymentsDead).size();
    QVERIFY(!practice.lying(names::dead).empty());
    QCOMPARE(await(practice.client->purge(dead, u"group"_s)).error().code, u"cannot-be-addressed"_s);
    QCOMPARE(await(practice.client->purge({}, std::nullopt)).error().code, u"empty-name"_s);
    QVERIFY(!practice.lying(names::dead).empty());
    QVERIFY(await(practice.client->purge(dead, std::nullopt)).has_value());
    QVERIFY(practice.lying(names::dead).empty());
    QCOMPARE(practice.lying(names::paymentsDead).size(), others);
}

void TestEzghMessages::curlLines()
{
    EzghPractice practice({.options = everythingConfirmed});
    const auto letters = practice.all(dead);
    const auto &letter = *std::ranges::find(letters, u"orders"_s, &DeadLetter::sourceQueue);
    const auto push = practice.client->curl(CurlOf::Push, letter);
    QVERIFY(push.contains(u"-X POST"_s) && push.contains(u"$TOKEN"_s));
    QVERIFY(push.contains(QString::fromLatin1(practice.idOf(names::orders)) + u"/messages"_s));
    QVERIFY(!push.contains(u"ezgh.sourceQueue"_s) && !push.contains(QLatin1StringView(practice::ezghKey)));
    QVERIFY(practice.client->curl(CurlOf::Remove, letter).contains(u"/messages/receive"_s));
    QVERIFY(practice.client->curl(CurlOf::Replay, letter).isEmpty());
}

QTEST_GUILESS_MAIN(TestEzghMessages)
#include "tst_ezghmessages.moc"
