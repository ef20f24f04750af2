// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/journalworker.h"
#include "pacedrunfixture.h"
#include "redrive/originalplaces.h"

#include <QSignalSpy>

using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::redrive;

//! When a paced run slows down, pauses and goes on.
class PacedRunTest : public QObject, protected PacedRunFixture
{
    Q_OBJECT

private Q_SLOTS:
    void cleanup()
    {
        tearDown();
        QVERIFY(m_sumsUp);
    }

    void aHealthyRunSendsEverything()
    {
        fill(200);
        start();
        QVERIFY(runsUntil(State::Finished));
        QVERIFY(areAllProcessed(200));
        QCOMPARE(m_clock->now(), RedriveClock::Time(400ms)); // only the first two steps wait
    }

    void anOutagePausesTheRunAndResumeSendsTheFailedCopiesFirst()
    {
        fill(200);
        failAfter(10);
        start();
        QVERIFY(runsUntil(State::Paused));
        QCOMPARE(m_runner->haltReason(), HaltReason::FailedAgain);
        QCOMPARE(m_failures, 30);
        recover();
        m_runner->resume();
        QVERIFY(runsUntil(State::Finished));
        QVERIFY(areAllProcessed(200));
        QCOMPARE(count(RowState::Done), 200);
    }

    void anOutageStopsASteadyRun_data()
    {
        QTest::addColumn<int>("healthy");
        QTest::addColumn<int>("failures");
        QTest::newRow("right after the clean steps") << 40 << 50;
        QTest::newRow("within a step") << 110 << 30 + 20;
        QTest::newRow("at the end of a step") << 135 << 5 + 50;
    }

    void anOutageStopsASteadyRun()
    {
        QFETCH(const int, healthy);
        fill(200);
        failAfter(healthy);
        start();
        QVERIFY(runsUntil(State::Paused));
        QCOMPARE(m_runner->haltReason(), HaltReason::FailedAgain);
        QTEST(m_failures, "failures");
        recover();
        m_runner->resume();
        QVERIFY(runsUntil(State::Finished));
        QVERIFY(areAllProcessed(200));
    }

    void aConsumerThatStopsHoldsUpASteadyRun()
    {
        fill(200);
        m_accepts = [this](int) {
            setLag(std::max<qint64>(0, m_processed.size() + 1 - 40));
            return true;
        };
        start();
        QVERIFY(runsUntil(State::Paused));
        QCOMPARE(m_runner->haltReason(), HaltReason::ConsumerStalled);
        QCOMPARE(m_processed.size(), 40 + 2 * 50);
    }

    void failedCopiesAreCheckedBeforeAProbe_data()
    {
        QTest::addColumn<bool>("hasNewGroup");
        QTest::newRow("healthy") << false;
        QTest::newRow("a group that never failed") << true;
    }

    void failedCopiesAreCheckedBeforeAProbe()
    {
        QFETCH(const bool, hasNewGroup);
        fill(25);
        failAfter(0);
        m_plan.pace.retryFor = 1h;
        start();
        checkRestWith([this] { return m_broker.get(); });
        QVERIFY(runsUntil(State::Paused));
        recover();
        if (hasNewGroup)
            addHealthyGroup();
        QVERIFY(runsUntil(State::Finished));
        QCOMPARE(m_processed.size(), hasNewGroup ? 0 : 25);
        QCOMPARE(m_runner->counts().of(RowState::Skipped), hasNewGroup ? 25 : 0);
    }

    void withoutPacingEverythingIsSent()
    {
        fill(100);
        m_plan.pace.isPaced = false;
        failAfter(10);
        start();
        QVERIFY(runsUntil(State::Finished));
        QCOMPARE(m_failures, 90);
    }

    void unrelatedFailuresDoNotPauseIt()
    {
        fill(100);
        m_accepts = [this](int order) {
            addDeadLetter(sampleLetter(1000 + order), u"live-%1"_s.arg(order));
            return true;
        };
        start();
        QVERIFY(runsUntil(State::Finished));
        QCOMPARE(m_processed.size(), 100);
    }

    void aRateLimitSlowsItDown()
    {
        fill(80);
        m_accepts = [this, tokens = 20.0, latest = RedriveClock::Time(0)](int) mutable {
            const std::chrono::duration<double> passed = m_clock->now() - std::exchange(latest, m_clock->now());
            tokens = std::min(20.0, tokens + 50 * passed.count());
            const bool isAllowed = tokens >= 1;
            tokens -= isAllowed ? 1 : 0;
            return isAllowed;
        };
        start();
        const QSignalSpy slowedDown(m_runner.get(), &RedriveRunner::slowedDown);
        QVERIFY(runsUntil(State::Finished));
        QCOMPARE_GE(slowedDown.count(), 1);
        QCOMPARE_LE(m_failures, 20);
        QCOMPARE(m_processed.size() + std::ssize(m_broker->lettersThere()), 80);
        QCOMPARE_LE(std::ssize(m_broker->lettersThere()), m_failures - 10); // the first ten were sent again
    }

    void aStoppedConsumerPausesItUntilTheRestIsSent()
    {
        fill(50);
        m_accepts = [this](int) {
            setLag(m_processed.size() + 1);
            return true;
        };
        start();
        QVERIFY(runsUntil(State::Paused));
        QCOMPARE(m_runner->haltReason(), HaltReason::ConsumerStalled);
        QCOMPARE(m_processed.size(), PaceRule::firstSize);
        QCOMPARE(m_broker->leasesOpen(), 0);
        m_runner->sendRest();
        QVERIFY(runsUntil(State::Finished));
        QVERIFY(areAllProcessed(50));
    }

    void aDlqThatCannotBeReadPausesIt()
    {
        fill(50);
        start();
        QVERIFY(runsUntil(State::Watching));
        m_broker->pages.alwaysAnswer(fail({.kind = ErrorKind::Forbidden}));
        QVERIFY(runsUntil(State::Paused));
        QCOMPARE(m_runner->haltReason(), HaltReason::PacingUnchecked);
        QCOMPARE(m_processed.size(), PaceRule::firstSize);
    }

    void itContinuesWhenTheConsumerRecovers()
    {
        fill(100);
        m_plan.pace.retryFor = 4h;
        failAfter(10);
        start();
        QVERIFY(runsUntil([this] { return m_runner->pacer().probes() == 3 && m_runner->retries().due(); }));
        QCOMPARE(m_failures, 30 + 3);
        QVERIFY(m_runner->isInBackground());
        QCOMPARE(m_broker->leasesOpen(), 0);
        recover();
        QVERIFY(runsUntil(State::Finished));
        QVERIFY(areAllProcessed(100));
    }

    void itWaitsOutAnOutageThatBeginsInTheLastStep()
    {
        fill(36);
        m_plan.pace.retryFor = 4h;
        failAfter(15);
        start();
        QVERIFY(runsUntil(State::Paused));
        recover();
        QVERIFY(runsUntil(State::Finished));
        QVERIFY(areAllProcessed(36));
    }

    void aProbeOvertakesNoneOfTheOtherFailedCopies()
    {
        fill(30, 1);
        m_plan.pace.retryFor = 4h;
        failAfter(0);
        start();
        QVERIFY(runsUntil(State::Paused));
        QVERIFY(runsUntil(State::Watching));
        m_runner.reset(); // before it has seen the probe fail
        const auto toResend = [this] {
            const auto found = await(callJournal(m_journal.get(), repeatfailures::toResend, 1, true));
            return found.value_or(std::vector<repeatfailures::Returned>()).size();
        };
        QCOMPARE(toResend(), 9U);
        const auto search = FailedCopies::search(m_broker.get(), m_journal.get(), {.id = 1, .broker = origin.broker});
        QTRY_VERIFY(search.isReady());
        QCOMPARE(toResend(), 10U);

        m_plan.letters = m_broker->lettersThere();
        m_plan.pace = {};
        start(2);
        QVERIFY(runsUntil(State::Finished));
        QCOMPARE(toResend(), 0U); // the other run has sent them
    }

    void itStopsTryingAfterTheStatedTime()
    {
        fill(50);
        failAfter(0);
        start();
        QVERIFY(runsUntil(State::Paused));
        m_runner->retryFor(10min);
        QVERIFY(runsUntil([this] { return m_runner->retries().hasExpired(); }));
        QCOMPARE(m_runner->state(), State::Paused);
        QVERIFY(!m_runner->isInBackground());
        QCOMPARE(m_broker->lettersThere().size(), 50U);
    }

    void aPoisonMessageDoesNotStallTheRecovery_data()
    {
        QTest::addColumn<int>("partitions");
        QTest::addColumn<int>("poison");
        QTest::addColumn<bool>("keepsOrder");
        QTest::newRow("several partitions") << 7 << 1 << true;
        QTest::newRow("twelve in any order") << 1 << 12 << false;
    }

    void aPoisonMessageDoesNotStallTheRecovery()
    {
        QFETCH(const int, partitions);
        QFETCH(const int, poison);
        QFETCH(const bool, keepsOrder);
        fill(50, partitions);
        m_plan.pace.retryFor = 1h;
        m_plan.pace.keepOrder = keepsOrder;
        failAfter(0);
        start();
        QVERIFY(runsUntil(State::Paused));
        m_accepts = [poison](int order) { return order > poison; };
        QVERIFY(runsUntil(State::Finished));
        QCOMPARE(std::ssize(m_broker->lettersThere()), poison);
        QCOMPARE(m_processed.size(), 50 - poison);
    }

    void noProbeIsSentWhereItsFailureWouldBeLost()
    {
        fill(50);
        m_plan.pace.retryFor = 4h;
        m_plan.unverifiable = {u"orders"_s};
        failAfter(0);
        start();
        QVERIFY(runsUntil([this] { return m_runner->haltReason() == HaltReason::RetryUnsafe; }));
        QVERIFY(runsUntil(State::Paused));
        QVERIFY(!m_runner->retries().due());
        QCOMPARE(m_broker->replays.count(), PaceRule::firstSize);
    }

    void aFailedCopyKeepsItsPlaceWhereverItIsSentNext()
    {
        fill(30, 1);
        failAfter(0);
        start();
        QVERIFY(runsUntil(State::Paused));
        const DeadLetter failed = m_broker->lettersThere().front();
        m_plan.letters = std::vector{failed};
        m_plan.pace = {};
        recover();
        start(2);
        QVERIFY(runsUntil(State::Finished));

        DeadLetter parked = failed;
        parked.rowId = u"parked"_s;
        parked.address.queue = u"parking"_s;
        parked.sourceQueue = u"orders"_s;
        parked.transactionId = m_broker->stored().back().transactionId;
        const OriginalPlaces places = await(OriginalPlaces::read(m_journal.get(), origin.broker, {}));
        const auto *place = places.of(parked);
        QCOMPARE(place ? place->original.rowId : QString(), u"row-10"_s);
    }

    void aFailedCopyKeepsItsPlaceInALaterRun()
    {
        fill(30, 1);
        failAfter(0);
        start();
        QVERIFY(runsUntil(State::Paused));
        m_plan.letters = m_broker->lettersThere();
        m_plan.pace.isPaced = false;
        recover();
        start(2);
        QVERIFY(runsUntil(State::Finished));
        QVERIFY(areAllProcessed(30, 1));
    }
};

QTEST_GUILESS_MAIN(PacedRunTest)
#include "tst_pacedrun.moc"
