// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/brokers/ezgh/ezghpractice.h"

#include "brokers/expiry.h"
#include "base/core/requestthrottle.h"

using namespace dlo;
using namespace dlo::test;
using practice::EzghWorld;
using practice::Fault;
using namespace std::chrono_literals;
namespace names = dlo::practice::ezghnames;

namespace {

const auto dead = QString::fromLatin1(names::dead);
const auto paymentsDead = QString::fromLatin1(names::paymentsDead);

const Queue *find(const std::vector<Queue> &queues, const QString &name)
{
    const auto it = std::ranges::find(queues, name, &Queue::name);
    return it == queues.end() ? nullptr : &*it;
}

} // namespace

class TestEzghPractice : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void probes_data();
    void probes();
    void queues();
    void readsEveryLetter();
    void readsOneQueue();
    void keepsThePace();
    void waitsWhenItWasTooMuch();
    void doesNotWaitForEver();
    void deletedWhileReading();
    void redrives();
    void redrivesElsewhere();
    void redriveJoins();
    void laterLettersStay();
    void expiringIsForetold();
    void policies();
    void policyRules();
    void keyRunsOut();
    void readers();
    void notConfirmed();
};

void TestEzghPractice::probes_data()
{
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<QString>("code"); // empty: it works
    QTest::newRow("all") << QByteArray(practice::ezghKey) << QString();
    QTest::newRow("reader") << QByteArray(practice::ezghReadKey) << QString();
    QTest::newRow("expired") << QByteArray(practice::ezghExpiredKey) << u"key_expired"_s;
    QTest::newRow("none") << QByteArray() << u"unauthenticated"_s;
}

void TestEzghPractice::probes()
{
    QFETCH(const QByteArray, key);
    QFETCH(const QString, code);
    EzghPractice practice({.key = key});
    QCOMPARE(practice.probed.has_value(), code.isEmpty());
    if (!code.isEmpty()) {
        QCOMPARE(practice.probed.error().kind, ErrorKind::Auth);
        QCOMPARE(practice.probed.error().code, code);
        // What it can do is what the last probe that succeeded found: none did.
        QCOMPARE(practice.client->info().capabilities.can(Ability::MoveAll).reason, Reason::NotProbed);
        return;
    }
    QCOMPARE(practice.probed->product, u"EZGH Cloud Queues"_s);
    QCOMPARE(practice.client->info().product, u"EZGH Cloud Queues"_s);
    const auto &can = practice.probed->capabilities;
    QCOMPARE(can.reading, ReadEffect::Audited);
    QCOMPARE(can.can(Ability::Depth).reason, Reason::None);
    QCOMPARE(can.can(Ability::ListGroups).reason, Reason::NotOfThisBroker);
    QCOMPARE(can.can(Ability::Push).reason, Reason::None);
    QVERIFY(await(practice.client->groups())->empty());
    QCOMPARE(practice.audits(), 0); // nothing was peeked at to find that out
}

void TestEzghPractice::queues()
{
    EzghPractice practice({});
    const auto all = await(practice.client->queues());
    QVERIFY(all.has_value());
    QCOMPARE(all->size(), 5U);
    const auto *queue = find(*all, dead);
    QVERIFY(queue);
    QCOMPARE(queue->sources, (QStringList{u"orders"_s, u"emails"_s}));
    QCOMPARE(queue->deadLetters, qint64(practice.lying(names::dead).size()));
    QCOMPARE(queue->retentionSeconds, 14 * 24 * 3600);
    QCOMPARE(find(*all, u"orders"_s)->policy, (RedrivePolicy{dead, 5}));
    QCOMPARE(find(*all, u"payments.fifo"_s)->fifo, true);
    const auto depth = await(practice.client->depth());
    QVERIFY(depth.has_value());
    QCOMPARE(depth->size(), 2U);
    for (const auto &reading : *depth)
        QCOMPARE(reading.depth, qint64(practice.lying(reading.queue.toLatin1().constData()).size()));
}

//! All of both dead-letter queues, byte for byte, with what the broker knows of each.
void TestEzghPractice::readsEveryLetter()
{
    EzghPractice practice({.letters = 350});
    const auto letters = practice.all();
    QHash<QString, practice::EzghMessage> expected;
    for (const auto *name : {names::dead, names::paymentsDead}) {
        for (const auto &message : practice.lying(name))
            expected.insert(QString::fromLatin1(message.id), message);
    }
    QCOMPARE(letters.size(), size_t(expected.size()));
    QCOMPARE(practice.audits(), practice.pages);
    int inFlight = 0;
    int orphans = 0;
    for (const auto &letter : letters) {
        const auto message = expected.take(letter.messageId); // each once
        QCOMPARE(letter.payload.bytes(), message.body);
        QCOMPARE(letter.enqueuedAt, message.sentMs / 1000 * 1000);
        QVERIFY(letter.failedAt > letter.enqueuedAt);
        QCOMPARE(letter.address.partition, QString::fromLatin1(message.group));
        QCOMPARE(letter.headers.size() + 2, message.attributes.size());
        QVERIFY(letter.expiresAt > practice.now());
        QVERIFY(practice.client->addressable(letter));
        inFlight += letter.state == LetterState::InFlight ? 1 : 0;
        orphans += letter.sourceQueue.startsWith(u"0198"_s) ? 1 : 0;
        if (letter.address.queue == paymentsDead)
            QVERIFY(letter.sourceQueue == u"payments.fifo" && !letter.sequence.isEmpty());
    }
    QVERIFY(inFlight > 0 && orphans > 0);
    QCOMPARE(await(practice.client->details(letters.front()))->messageId, letters.front().messageId);
}

void TestEzghPractice::readsOneQueue()
{
    EzghPractice practice({.letters = 350});
    const auto letters = practice.all(paymentsDead);
    QCOMPARE(letters.size(), practice.lying(names::paymentsDead).size());
    QCOMPARE(practice.all(QString::fromLatin1(practice.idOf(names::paymentsDead))).size(), letters.size());
    QVERIFY(std::ranges::is_sorted(letters, {}, &DeadLetter::enqueuedAt));
    QVERIFY(await(practice.client->letters({.queue = dead, .group = u"g"_s}, {}))->letters.empty());
    LetterCursor few;
    few.rows = 7;
    const auto page = await(practice.client->letters({.queue = dead}, few));
    QCOMPARE(page->letters.size(), 7U);
    QCOMPARE(page->next->token.isEmpty(), false);
    QCOMPARE(await(practice.client->letters({.queue = u"nowhere"_s}, {})).error().code, u"unknown-queue"_s);
}

//! However fast the answers come: no peek is one too many.
void TestEzghPractice::keepsThePace()
{
    EzghPractice practice({.letters = 4000});
    const auto letters = practice.all(dead);
    QCOMPARE(letters.size(), practice.lying(names::dead).size());
    QVERIFY(practice.pages > 30);
    QCOMPARE(practice.audits(), practice.pages); // a refused one is not written down: there was none
    QVERIFY(practice.waitedFor() >= 125ms * (practice.pages - 2));
    practice.broker.with([](EzghWorld &world) {
        const auto &audit = world.audit();
        for (size_t i = EzghWorld::mostPeeks; i < audit.size(); ++i)
            QVERIFY(audit[i].atMs - audit[i - EzghWorld::mostPeeks].atMs >= 1000);
    });
}

//! Somebody else peeks too.
void TestEzghPractice::waitsWhenItWasTooMuch()
{
    EzghPractice practice({});
    practice.broker.with([](EzghWorld &world) {
        for (int i = 0; i < EzghWorld::mostPeeks; ++i)
            QVERIFY(world.peek(*world.named(names::dead), 1, {}).has_value());
    });
    practice.client->throttle()->setSpeed(50);
    connect(practice.client.get(), &Broker::exchanged, this, [&practice] { practice.pass(1s); });
    const auto before = practice.broker.requests();
    QVERIFY(await(practice.client->letters({.queue = dead}, {})).has_value());
    QCOMPARE(practice.broker.requests() - before, 2);
}

void TestEzghPractice::doesNotWaitForEver()
{
    EzghPractice practice({});
    practice.client->throttle()->setSpeed(500);
    practice.broker.arm(Fault::RateLimited, 100);
    const auto page = await(practice.client->letters({.queue = dead}, {}));
    QVERIFY(!page);
    QCOMPARE(page.error().kind, ErrorKind::RateLimited);
    QCOMPARE(page.error().retryAfter, 1s);
}

//! A queue that goes in the middle of reading all of them takes its letters along, and no others.
void TestEzghPractice::deletedWhileReading()
{
    EzghPractice practice({.letters = 1000});
    auto page = await(practice.client->letters({}, {}));
    QVERIFY(page && page->next);
    const auto first = page->letters.front().address.queue;
    practice.broker.with([&](EzghWorld &world) {
        for (const auto *name : {names::orders, names::emails, names::payments}) {
            const auto &policy = world.named(name)->policy;
            if (world.queue(policy->deadLetterQueue)->name == first.toLatin1())
                QVERIFY(world.setPolicy(world.named(name)->id, std::nullopt).has_value());
        }
        QVERIFY(world.deleteQueue(world.named(first.toLatin1())->id).has_value());
    });
    page = await(practice.client->letters({}, *page->next));
    QVERIFY(page.has_value());
    QVERIFY(page->letters.empty() && page->next);
    page = await(practice.client->letters({}, *page->next));
    QVERIFY(page && !page->letters.empty());
    QVERIFY(page->letters.front().address.queue != first);
}

void TestEzghPractice::redrives()
{
    EzghPractice practice({.letters = 1000});
    const auto there = qint64(practice.lying(names::dead).size());
    const auto started = await(practice.client->mover()->startMove({.queue = dead}));
    QVERIFY(started.has_value());
    QCOMPARE(started->state, MoveState::Running);
    QCOMPARE(started->moved, 0);
    QVERIFY(!started->joined && !started->destination && started->startedAt);
    practice.pass(500ms);
    auto task = await(practice.client->mover()->move(*started));
    QVERIFY(task.has_value());
    QVERIFY(*task->moved > 100 && *task->moved < 300 && !task->hasEnded());
    practice.pass(10s);
    // Done, and only then finished: both are waited for.
    task = await(practice.client->mover()->move(*started));
    for (int i = 0; i < 5 && !task->hasEnded(); ++i)
        task = await(practice.client->mover()->move(*task));
    QCOMPARE(task->state, MoveState::Done);
    QVERIFY(*task->skipped > 0);
    QCOMPARE(*task->moved + *task->skipped, there);
    QCOMPARE(qint64(practice.lying(names::dead).size()), *task->skipped);
    // What came back is as it was, without the broker's own attributes.
    const auto orders = practice.lying(names::orders);
    QVERIFY(!orders.empty());
    for (const auto &message : orders) {
        QVERIFY(message.receiveCount == 0 && message.sentMs < practice.now() - 11'000);
        for (const auto &[name, value] : message.attributes)
            QVERIFY(!name.startsWith("ezgh."));
    }
    const auto all = await(practice.client->mover()->moves(dead));
    QVERIFY(all && all->size() == 1 && all->front().id == task->id);
    QVERIFY(await(practice.client->mover()->moves(paymentsDead))->empty());
}

void TestEzghPractice::redrivesElsewhere()
{
    EzghPractice practice({});
    const auto started = await(practice.client->mover()->startMove({.queue = dead, .destination = u"emails"_s}));
    QVERIFY(started.has_value());
    QCOMPARE(started->destination, u"emails"_s);
    practice.pass(10s);
    const auto task = await(practice.client->mover()->move(*started));
    QVERIFY(*task->moved > 0);
    QVERIFY(practice.lying(names::orders).empty());
    const auto mixed = await(practice.client->mover()->startMove({.queue = dead, .destination = u"payments.fifo"_s}));
    QCOMPARE(mixed.error().code, u"queue_type_mismatch"_s);
    QVERIFY(!mixed.error().mayHaveHappened);
    QCOMPARE(await(practice.client->mover()->startMove({.queue = u"nowhere"_s})).error().code, u"unknown-queue"_s);
}

//! 409 redrive_active: whoever wanted one follows that which runs.
void TestEzghPractice::redriveJoins()
{
    EzghPractice practice({.letters = 1000});
    const auto first = await(practice.client->mover()->startMove({.queue = dead, .destination = u"emails"_s}));
    QVERIFY(first.has_value());
    const auto second = await(practice.client->mover()->startMove({.queue = dead}));
    QVERIFY(second.has_value());
    QVERIFY(second->joined);
    QCOMPARE(second->id, first->id);
    QCOMPARE(second->destination, u"emails"_s); // and says that it is another one than was wanted
    const auto followed = await(practice.client->mover()->move(*second));
    QVERIFY(followed && followed->joined);
    practice.pass(10s);
    for (int i = 0; i < 3; ++i)
        QVERIFY(await(practice.client->mover()->move(*second)).has_value());
    const auto third = await(practice.client->mover()->startMove({.queue = dead}));
    QVERIFY(third && !third->joined && third->id != first->id);
}

void TestEzghPractice::laterLettersStay()
{
    EzghPractice practice({});
    QVERIFY(await(practice.client->mover()->startMove({.queue = dead})).has_value());
    practice.pass(1ms);
    practice.broker.with([](EzghWorld &world) {
        world.addDeadLetter(*world.named(names::dead), world.named(names::orders)->id, {.body = "too late"});
    });
    practice.pass(60s);
    const auto left = practice.lying(names::dead);
    QVERIFY(std::ranges::any_of(left, [](const auto &message) { return message.body == "too late"; }));
}

//! What is said to be gone on arrival is what is gone on arrival.
void TestEzghPractice::expiringIsForetold()
{
    EzghPractice practice({.letters = 300});
    const auto letters = practice.all(dead);
    const auto queues = await(practice.client->queues());
    std::vector<DeadLetter> moving;
    std::ranges::copy_if(letters, std::back_inserter(moving), [](const DeadLetter &letter) {
        return letter.state != LetterState::InFlight
            && (letter.sourceQueue == u"orders" || letter.sourceQueue == u"emails");
    });
    ExpiryCounter counter(*queues, std::nullopt);
    for (const auto &moved : moving)
        counter.add(moved, practice.now());
    const auto foretold = counter.count();
    QVERIFY(foretold.expiring > 0 && foretold.expiring < foretold.letters);
    QCOMPARE(foretold.unknown, 0);
    const auto started = await(practice.client->mover()->startMove({.queue = dead}));
    practice.pass(2s);
    const auto task = await(practice.client->mover()->move(*started));
    QCOMPARE(*task->moved, foretold.letters);
    const auto arrived = qint64(practice.lying(names::orders).size() + practice.lying(names::emails).size());
    QCOMPARE(arrived, foretold.letters - foretold.expiring);
}

void TestEzghPractice::policies()
{
    EzghPractice practice({});
    QVERIFY(await(practice.client->setPolicy(u"orders"_s, std::nullopt)).has_value());
    QVERIFY(!find(*await(practice.client->queues()), u"orders"_s)->policy);
    QVERIFY(await(practice.client->setPolicy(u"orders"_s, RedrivePolicy{u"emails"_s, 7})).has_value());
    const auto queues = await(practice.client->queues());
    QCOMPARE(find(*queues, u"orders"_s)->policy, (RedrivePolicy{u"emails"_s, 7}));
    QCOMPARE(find(*queues, u"emails"_s)->sources, QStringList{u"orders"_s});
}

//! The rules are looked at before anything is asked: the broker sees a list being read, and no more.
void TestEzghPractice::policyRules()
{
    EzghPractice practice({});
    static constexpr std::tuple<const char *, const char *, int, const char *> rules[]
        = {{"orders", "orders", 3, "own-dead-letter-queue"}, {"orders", "payments-dead.fifo", 3, "queue-type-mismatch"},
           {"orders", "emails", 0, "receive-count"},         {"orders", "emails", 1001, "receive-count"},
           {"orders", "nowhere", 3, "unknown-queue"},        {"nowhere", "emails", 3, "unknown-queue"}};
    for (const auto &[queue, target, count, code] : rules) {
        const auto before = practice.broker.requests();
        const auto set = await(
            practice.client->setPolicy(QString::fromLatin1(queue), RedrivePolicy{QString::fromLatin1(target), count}));
        QVERIFY(!set);
        QCOMPARE(set.error().code, QString::fromLatin1(code));
        QCOMPARE(set.error().kind, ErrorKind::Rejected);
        QCOMPARE(practice.broker.requests() - before, 1);
    }
}

void TestEzghPractice::keyRunsOut()
{
    EzghPractice practice({});
    const auto page = await(practice.client->letters({.queue = dead}, {}));
    QVERIFY(page.has_value());
    practice.broker.arm(Fault::Unauthorized, 2);
    const auto refused = await(practice.client->letters({.queue = dead}, {}));
    QCOMPARE(refused.error().kind, ErrorKind::Auth);
    QCOMPARE(refused.error().code, u"key_expired"_s);
    const auto notStarted = await(practice.client->mover()->startMove({.queue = dead}));
    QCOMPARE(notStarted.error().kind, ErrorKind::Auth);
    QVERIFY(!notStarted.error().mayHaveHappened);
    // It says nothing of what the credential may do.
    QVERIFY(practice.client->info().capabilities.can(Ability::MoveAll));
    QVERIFY(await(practice.client->letters({.queue = dead}, {})).has_value());
}

//! Rights are per queue: a refusal says nothing of the others.
void TestEzghPractice::readers()
{
    EzghPractice practice({.key = practice::ezghReadKey});
    QVERIFY(!practice.all().empty());
    const auto started = await(practice.client->mover()->startMove({.queue = dead}));
    QCOMPARE(started.error().kind, ErrorKind::Forbidden);
    QCOMPARE(practice.client->info().capabilities.can(Ability::MoveAll).reason, Reason::None);
    QVERIFY(practice.client->info().capabilities.can(Ability::MoveAllElsewhere));
    const auto set = await(practice.client->setPolicy(u"orders"_s, std::nullopt));
    QCOMPARE(set.error().kind, ErrorKind::Forbidden);
    QCOMPARE(practice.client->info().capabilities.can(Ability::SetPolicy).reason, Reason::None);
    QVERIFY(await(practice.client->queues()).has_value());
}

//! What is only inferred is not even asked.
void TestEzghPractice::notConfirmed()
{
    EzghPractice practice({});
    const auto letter = practice.all(dead).front();
    const auto before = practice.broker.requests();
    QCOMPARE(await(practice.client->lease()->settle(letter)).error().kind, ErrorKind::RouteMissing);
    QCOMPARE(await(practice.client->purge(dead, std::nullopt)).error().kind, ErrorKind::RouteMissing);
    QVERIFY(!practice.client->replayer());
    QCOMPARE(await(practice.client->mover()->cancelMove({})).error().kind, ErrorKind::RouteMissing);
    QCOMPARE(practice.broker.requests(), before);
    QVERIFY(practice.client->curl(CurlOf::Remove, letter).isEmpty());
    QVERIFY(practice.client->curl(CurlOf::Read, letter).contains(u"/messages'"_s));
}

QTEST_GUILESS_MAIN(TestEzghPractice)
#include "tst_ezghpractice.moc"
