// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "queenworld.h"
#include "runnerfixture.h"

#include "brokers/identityguard.h"
#include "base/core/requestthrottle.h"

#include <QTest>

#include <algorithm>

using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::redrive;

class ThrottledRunTest : public QObject, protected RunnerFixture
{
    Q_OBJECT
    using State = RedriveRunner::State;

    //! Twelve messages of one partition on a practice broker. Returns their payloads, oldest first.
    QByteArrayList planFor(QueenWorld &world, RedriveAction action)
    {
        QByteArrayList payloads;
        for (int number = 10; number < 22; ++number)
            world.bury(u"t-%1"_s.arg(number), payloads.emplace_back(QByteArray::number(number)), {u"billing"_s});
        m_plan = {.action = action};
        test::refreeze(m_plan.letters, [&](auto &list) { list = world.letters(); });
        m_plan.pace = {.isAutomatic = true, .keepOrder = true, .attempts = 1};
        make().redriver().setBroker(world.client.get());
        return payloads;
    }

private Q_SLOTS:
    void init() { setUp(6); }
    void cleanup()
    {
        QVERIFY(m_sumsUp);
        tearDown();
    }

    void aWaitIsNoAttempt_data()
    {
        QTest::addColumn<Error>("error");
        QTest::newRow("rate limit") << Error{.kind = ErrorKind::RateLimited};
        QTest::newRow("asked to wait") << Error{.kind = ErrorKind::Unavailable, .retryAfter = 1s};
    }
    void aWaitIsNoAttempt()
    {
        QFETCH(const Error, error);
        m_plan.pace = {.concurrency = 1, .attempts = 1};
        int requests = 0;
        m_broker->replays.always([&](const auto &...) -> Result<ReplayReceipt> {
            if (++requests % 3 != 0)
                return fail(error);
            return ReplayReceipt{.rowRemoved = true};
        });
        make();
        QVERIFY(runs());
        QCOMPARE(count(RowState::Done), 6);
    }

    void aLastingLimitPauses_data()
    {
        QTest::addColumn<Error>("error");
        QTest::newRow("rate limit") << Error{.kind = ErrorKind::RateLimited};
        QTest::newRow("quota") << Error{.kind = ErrorKind::Rejected, .code = u"quota_exceeded"_s};
    }
    void aLastingLimitPauses()
    {
        QFETCH(const Error, error);
        m_broker->replays.alwaysAnswer(fail(error));
        make().start();
        QVERIFY(reaches(State::Paused));
        QCOMPARE(m_runner->haltReason(), HaltReason::RateLimited);
        QCOMPARE(count(RowState::NotStarted), 6);
    }

    void endsInOrder_data()
    {
        QTest::addColumn<RedriveAction>("action");
        QTest::addColumn<practice::Profile>("profile");
        QTest::newRow("replay") << RedriveAction::Replay << practice::Profile::Raft2;
        QTest::newRow("republish") << RedriveAction::Republish << practice::Profile::Raft2;
        QTest::newRow("unresolvable replay") << RedriveAction::Replay << practice::Profile::Pg14;
    }
    void endsInOrder()
    {
        QFETCH(const RedriveAction, action);
        QFETCH(const practice::Profile, profile);
        QueenWorld world(profile);
        throttleOf(world.client.get())->setSpeed(200);
        throttleOf(world.client.get())->setPatience(24h);
        const QByteArrayList payloads = planFor(world, action);
        int exchanges = 0;
        connect(world.client.get(), &Broker::exchanged, m_runner.get(), [&] {
            if (++exchanges % 5 == 1)
                world.server.arm(practice::Fault::RateLimited, 2);
        });
        QVERIFY(runs());
        QCOMPARE(count(RowState::Done), 12);
        QCOMPARE(world.arrived(), payloads);
        QCOMPARE(world.server.deadLetters(), 0);
    }

    void aWaitingMessageIsNotInDoubt_data()
    {
        QTest::addColumn<RedriveAction>("action");
        QTest::addColumn<practice::Profile>("profile");
        QTest::addColumn<std::chrono::hours>("patience");
        QTest::newRow("replay") << RedriveAction::Replay << practice::Profile::Pg13 << 24h;
        // Queen reports a duplicate push, so a push may wait in the client until the client's patience ends.
        QTest::newRow("push") << RedriveAction::Republish << practice::Profile::Cpp015 << 0h;
    }
    //! A crash during the wait must leave nothing unknown.
    void aWaitingMessageIsNotInDoubt()
    {
        QFETCH(const RedriveAction, action);
        QFETCH(const practice::Profile, profile);
        QFETCH(const std::chrono::hours, patience);
        QueenWorld world(profile);
        throttleOf(world.client.get())->setSpeed(200);
        throttleOf(world.client.get())->setPatience(patience);
        const QByteArrayList payloads = planFor(world, action);
        m_plan.pace = {.concurrency = 1, .keepOrder = true, .attempts = 1};
        m_plan.removeOriginal = action == RedriveAction::Replay; // a delete would take the refusal, and wait
        makeManual().redriver().setBroker(world.client.get());
        const auto isInDoubt = [this] {
            return std::ranges::contains(await(m_journal->unfinished()).value(), Step::Sending, &JournalEntry::step);
        };
        int changes = 0;
        connect(world.client.get(), &Broker::exchanged, m_runner.get(), [&](const HttpExchange &exchange) {
            if (exchange.verb != "GET" && ++changes == 1)
                world.server.arm(practice::Fault::RateLimited, 2);
        });
        m_runner->start();
        QTRY_VERIFY(m_runner->heldFor() > 0ms);
        QVERIFY(!isInDoubt());

        QTest::qWait(IdentityGuard::longestPause + 50ms); // so that the next message begins with an identity check
        world.server.arm(practice::Fault::RateLimited, 1);
        m_clock->advance(m_runner->heldFor());
        QTRY_VERIFY(m_runner->heldFor() > 0ms);
        QVERIFY(!isInDoubt());

        QVERIFY(QTest::qWaitFor(
            [this] {
                m_clock->advance(m_runner->heldFor());
                return m_runner->state() == State::Finished;
            },
            tryTimeout()));
        QCOMPARE(count(RowState::Done), 12);
        QCOMPARE(world.arrived(), payloads);
    }

    void cancelEndsTheWait()
    {
        QueenWorld world(practice::Profile::Raft2);
        throttleOf(world.client.get())->setPatience(24h);
        planFor(world, RedriveAction::Replay);
        connect(world.client.get(), &Broker::exchanged, m_runner.get(), [&](const HttpExchange &exchange) {
            if (exchange.verb == "POST")
                world.server.arm(practice::Fault::RateLimited, 1000);
        });
        m_runner->start();
        QTRY_VERIFY(m_runner->isThrottled());
        m_runner->cancel();
        QVERIFY(reaches(State::Cancelled));
        QCOMPARE(count(RowState::Done), world.arrived().size());
        QCOMPARE(count(RowState::NotStarted), world.server.deadLetters());
        QCOMPARE(count(RowState::Done) + count(RowState::NotStarted), 12);
    }
};

QTEST_GUILESS_MAIN(ThrottledRunTest)
#include "tst_throttledrun.moc"
