// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/unfinishedbatch.h"
#include "runnerfixture.h"

#include <QTest>

using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::redrive;
using State = RedriveRunner::State;

//! Leases, weak identity and brokers without deduplication, in single actions, runs and recovery.
class RedriveLeaseTest : public QObject, protected RunnerFixture
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        setUp(20);
        change([](Capabilities &can) {
            can.removal = RemovalReach::RowOnly;
            can.removesByReceipt = true;
        });
        m_plan.action = RedriveAction::Republish;
        m_redriver = std::make_unique<Redriver>(origin, *m_journal);
        m_redriver->setBroker(m_broker.get());
    }
    void cleanup()
    {
        m_redriver.reset();
        tearDown();
        QVERIFY(m_sumsUp);
    }

    void singleActionReleasesItsLease()
    {
        int openAtTheEnd = -1;
        connect(m_redriver.get(), &Redriver::finished, this, [&] { openAtTheEnd = m_broker->leasesOpen(); });
        m_broker->pushes.hold();
        m_broker->pushes.failNext(refusal);
        auto action = m_redriver->execute(request(RedriveAction::Republish));
        QTRY_COMPARE(m_broker->pushes.waiting(), 1);
        QCOMPARE(m_broker->leasesOpen(), 1);
        m_broker->openAll();
        QCOMPARE(await(std::move(action)).outcome, Outcome::Refused);
        QCOMPARE(openAtTheEnd, 0);
        QVERIFY(m_broker->released() == std::vector{sampleLetter(1).key()});
        QCOMPARE(m_broker->readersOpen(), 0);
    }

    void singleActionThatLosesItsLeaseSendsNothing()
    {
        m_broker->reservations.answer(Reservation::Held);
        m_broker->reservations.answer(Reservation::LeaseLost); // while the journal is written
        const Verdict verdict = await(m_redriver->execute(request(RedriveAction::Republish)));
        QCOMPARE(verdict.outcome, Outcome::Failed);
        QCOMPARE(verdict.error.value_or(Error()).code, u"lease-lost"_s);
        QCOMPARE(m_broker->pushes.count(), 0);
        QCOMPARE(await(m_redriver->execute(request(RedriveAction::Republish))).outcome, Outcome::Done);
    }

    void runHasOneLeaseWhileItSends()
    {
        m_broker->pushes.hold();
        make().start();
        QTRY_COMPARE(m_broker->pushes.waiting(), 8);
        QCOMPARE(m_broker->leasesOpen(), 1);
        int openWhenStopped = 0;
        connect(m_runner.get(), &RedriveRunner::stateChanged, this, [&] {
            if (m_runner->state() == State::Paused || m_runner->state() == State::Finished)
                openWhenStopped += m_broker->leasesOpen();
        });
        m_runner->pause();
        m_broker->openAll();
        QVERIFY(reaches(State::Paused));
        QCOMPARE(count(RowState::Done), 8);
        m_runner->resume();
        QVERIFY(reaches(State::Finished));
        QCOMPARE(count(RowState::Done), 20);
        QCOMPARE(openWhenStopped, 0);
    }

    void canaryWaitsWithoutALease()
    {
        m_plan.pace.canary = Canary{.letters = 2};
        makeManual().start();
        QVERIFY(reaches(State::Watching));
        QCOMPARE(m_broker->leasesOpen(), 0);
    }

    void lostLeasePausesTheRun_data()
    {
        QTest::addColumn<RedriveAction>("action");
        QTest::newRow("republish") << RedriveAction::Republish;
        QTest::newRow("remove") << RedriveAction::Remove;
    }
    void lostLeasePausesTheRun()
    {
        QFETCH(const RedriveAction, action);
        m_plan.action = action;
        bool lost = true;
        m_broker->reservations.always([&](const auto &) { return lost ? Reservation::LeaseLost : Reservation::Held; });
        m_broker->removes.always([&](const DeadLetter &letter) -> Result<RemoveReceipt> {
            if (lost || !m_broker->take(letter.key()))
                return fail(leaseLostError());
            return RemoveReceipt{.status = RemoveStatus::Removed};
        });
        make().start();
        QVERIFY(reaches(State::Paused));
        QCOMPARE(codeName(m_runner->haltReason()), u"lease-lost"_s);
        QCOMPARE(count(RowState::NotStarted), 20);
        QCOMPARE(m_broker->pushes.count(), 0);
        QCOMPARE(m_broker->leasesOpen(), 0);
        QVERIFY(await(m_journal->unfinished())->empty());
        lost = false;
        m_runner->resume();
        QVERIFY(reaches(State::Finished));
        QCOMPARE(count(RowState::Done), 20);
        QVERIFY(m_broker->lettersThere().empty());
    }

    void leaseLostAfterThePushIsSentNotRemoved()
    {
        m_plan.pace.concurrency = 1;
        m_broker->removes.failNext(leaseLostError());
        make().start();
        QVERIFY(reaches(State::Paused));
        QCOMPARE(m_runner->haltReason(), HaltReason::LeaseLost);
        QCOMPARE(m_runner->row(0).state, RowState::SentNotRemoved);
        m_runner->resume();
        QVERIFY(reaches(State::Finished));
        QCOMPARE(count(RowState::Done), 19);
        QCOMPARE(m_broker->pushes.count(), 20);
        QCOMPARE(openEntry().step, Step::Sent);
    }

    void withoutDeduplicationNothingIsPushedAgain()
    {
        change([](Capabilities &can) { can.deduplication = Deduplication::None; }); // dedupWindow() still says an hour
        m_broker->pushes.failNext(timeout);
        QCOMPARE(await(m_redriver->execute(request(RedriveAction::Republish))).outcome, Outcome::Unknown);
        const Verdict verdict = await(m_redriver->resolve(openEntry()));
        QCOMPARE(verdict.outcome, Outcome::Unknown);
        QCOMPARE(verdict.code, VerdictCode::TooLate);
        QCOMPARE(m_broker->pushes.count(), 1);
        QCOMPARE(m_broker->removes.count(), 0);
    }

    void weakIdentityLeavesItToTheUser_data()
    {
        QTest::addColumn<RedriveAction>("action");
        QTest::addColumn<Outcome>("outcome");
        QTest::addColumn<bool>("listed");
        for (const bool listed : {true, false}) {
            const char *key = listed ? "listed" : "absent";
            QTest::addRow("push lost, %s", key) << RedriveAction::Republish << Outcome::Unknown << listed;
            QTest::addRow("removal lost, %s", key) << RedriveAction::Republish << Outcome::SentNotRemoved << listed;
            QTest::addRow("delete, %s", key) << RedriveAction::Remove << Outcome::Unknown << listed;
            QTest::addRow("replay, %s", key) << RedriveAction::Replay << Outcome::Unknown << listed;
        }
    }
    void weakIdentityLeavesItToTheUser()
    {
        QFETCH(const RedriveAction, action);
        QFETCH(const Outcome, outcome);
        QFETCH(const bool, listed);
        change([](Capabilities &can) { can.identity = Identity::Weak; });
        if (outcome == Outcome::Unknown)
            m_broker->pushes.failNext(timeout);
        m_broker->removes.failNext(timeout);
        m_broker->replays.failNext(timeout);
        QCOMPARE(await(m_redriver->execute(request(action))).outcome, outcome);
        if (!listed)
            QVERIFY(m_broker->take(sampleLetter(1).key()));
        const auto writes
            = [&] { return m_broker->pushes.count() + m_broker->removes.count() + m_broker->replays.count(); };
        const int before = writes();

        const Verdict verdict = await(m_redriver->resolve(openEntry()));
        QCOMPARE(verdict.outcome, outcome);
        QCOMPARE(codeName(verdict), u"ambiguous-identity"_s);
        QVERIFY(!verdict.letterGone);
        QVERIFY(openEntry().id != 0);

        // The user's word closes it. After a lost push, the first one settles only the push.
        UnfinishedBatch batch(*m_redriver, *m_journal);
        if (action == RedriveAction::Republish && outcome == Outcome::Unknown)
            QCOMPARE(await(batch.run({openEntry()}, UnfinishedBatch::Mode::Sent)).stillOpen, 1);
        QCOMPARE(await(batch.run({openEntry()}, UnfinishedBatch::Mode::Sent)).closed, 1);
        QCOMPARE(writes(), before);
    }

    //! After a crash, the others are known not to have been sent.
    void onlyOneWindowIsJournalledAhead()
    {
        m_plan.action = RedriveAction::Replay;
        m_plan.pace.concurrency = 2;
        m_broker->replays.hold();
        make().start();
        QTRY_COMPARE(m_broker->replays.waiting(), 2);
        const auto entries
            = [&](Step step) { return std::ranges::count(*await(m_journal->entries()), step, &JournalEntry::step); };
        QCOMPARE(entries(Step::Planned), 0);
        QTRY_COMPARE(entries(Step::Sending), 4);
        QCOMPARE_GT(count(RowState::UnderWay), 4);
        m_runner->cancel();
        m_broker->openAll();
        QVERIFY(reaches(State::Cancelled));
        QCOMPARE(entries(Step::Planned) + entries(Step::Sending), 0);
        QCOMPARE(count(RowState::NotStarted), 18);
    }

private:
    void change(void (*edit)(Capabilities &))
    {
        BrokerInfo info = m_broker->info();
        edit(info.capabilities);
        m_broker->setInfo(info);
    }
    static RedriveRequest request(RedriveAction action)
    {
        return {.action = action, .letter = sampleLetter(1), .payload = fixed};
    }
    JournalEntry openEntry()
    {
        const auto unfinished = await(m_journal->unfinished());
        return unfinished && unfinished->size() == 1 ? unfinished->front() : JournalEntry{};
    }

    std::unique_ptr<Redriver> m_redriver;
};

QTEST_GUILESS_MAIN(RedriveLeaseTest)
#include "tst_redrivelease.moc"
