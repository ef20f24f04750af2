// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbitfindings.h"
#include "pacedrunfixture.h"
#include "redrive/preflight/resendcheck.h"

using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::redrive;

//! A run sends no message more often than its review has stated.
class ResendLimitsTest : public QObject, protected PacedRunFixture
{
    Q_OBJECT

private Q_SLOTS:
    void cleanup()
    {
        tearDown();
        QVERIFY(m_sumsUp);
    }

    void triesAreSingleAndLimited_data()
    {
        QTest::addColumn<int>("partitions");
        QTest::addColumn<bool>("keepsOrder");
        QTest::addColumn<int>("most");
        QTest::newRow("one partition") << 1 << true << FailedCopies::mostSends - 1;
        QTest::newRow("two") << 2 << true << FailedCopies::mostSends - 1;
        QTest::newRow("thirty") << 30 << true << 2;
        QTest::newRow("any order") << 1 << false << 2;
    }

    void triesAreSingleAndLimited()
    {
        QFETCH(const int, partitions);
        QFETCH(const bool, keepsOrder);
        QFETCH(const int, most);
        fill(30, partitions);
        m_plan.pace.retryFor = 4h;
        m_plan.pace.keepOrder = keepsOrder;
        QVERIFY(reviewed(finding::resendLimit).value(0).contains(u"at most 12 times"_s));
        failAfter(0);
        start();
        QVERIFY(runsUntil([this] { return m_runner->retries().hasExpired(); }));
        QCOMPARE_GE(m_clock->now(), 4h);
        QCOMPARE(m_failures, PaceRule::firstSize + qsizetype(m_runner->pacer().probes()));
        QCOMPARE(std::ranges::max(m_sends.values()), most);
        recover();
        m_runner->resume();
        QVERIFY(runsUntil(State::Finished));
        QCOMPARE(m_processed.size(), 30);
        QVERIFY(!keepsOrder || areAllProcessed(30, partitions));
    }

    void aRecoveryAtTheLastTryLeavesNothingBehind()
    {
        fill(30, 1);
        m_plan.pace.retryFor = 4h;
        m_accepts = [this](int) { return m_clock->now() >= 4h; };
        start();
        QVERIFY(runsUntil(State::Finished));
        QVERIFY(areAllProcessed(30, 1));
        QCOMPARE_LE(std::ranges::max(m_sends.values()), FailedCopies::mostSends);
    }

    void failuresOfTheLastStepAreSentOnceMore()
    {
        fill(30, 1);
        m_plan.pace.retryFor = 4h;
        m_accepts = [this](int order) { return order != 30 && (order < 11 || order > 13 || m_sends[order] > 1); };
        startChecked();
        QVERIFY(runsUntil(State::Finished));
        QCOMPARE(m_processed.size(), 29);
        QCOMPARE(m_runner->overtaken(), 3);
        QCOMPARE(m_sends.value(30), 2); // a poison message starts no wait
        QCOMPARE_LT(m_clock->now(), 15s);
    }

    void anotherGroupGetsOneCopy_data()
    {
        QTest::addColumn<QString>("occasion");
        for (const char *name : {"probe", "resume", "slowdown", "end"})
            QTest::newRow(name) << QString::fromLatin1(name);
    }

    void anotherGroupGetsOneCopy()
    {
        QFETCH(const QString, occasion);
        fill(40, 20);
        addHealthyGroup();
        m_plan.overrides.allowed = {u"all-groups"_s};
        if (occasion == u"probe" || occasion == u"end")
            m_plan.pace.retryFor = 1h;
        QVERIFY(reviewed(finding::resendLimit).value(0).contains(u"only once"_s));
        const int failing = occasion == u"slowdown" ? 6 : occasion == u"end" ? 2 : 10;
        m_accepts = [this, failing](int) { return m_failures >= failing; };
        startChecked();
        if (occasion == u"resume") {
            QVERIFY(runsUntil(State::Paused));
            m_runner->resume();
        }
        QVERIFY(runsUntil(State::Finished));
        QCOMPARE(std::ranges::max(m_sends.values()), 1);
        QCOMPARE(m_processed.size() + std::ssize(m_broker->lettersThere()), 40);
        if (failing == 10) { // the second message of each of their partitions waits behind them
            QCOMPARE(count(RowState::Skipped), 20);
            QCOMPARE(m_runner->row(0).detail, u"repeated-copy"_s);
            QCOMPARE(m_runner->row(20).detail, u"overtakes"_s);
        }
    }

    void aRouteToSeveralQueuesGetsOneCopy()
    {
        fill(3);
        m_plan.failedCopies = {m_plan.letters.key(1)};
        Findings found;
        QCOMPARE(resendFindings(m_plan, found).size(), 0);
        found.add({rabbitmq::findings::otherQueues, 3, {u"audit"_s}});
        const Findings added = resendFindings(m_plan, found);
        QVERIFY(added.hasHarm(finding::repeatedCopy));
        QCOMPARE(added.find(finding::repeatedCopy)->rows(), Finding::Rows{1});
    }

    void aGroupThatToleratesRepeatsGetsTheProbes()
    {
        fill(30, 1);
        addHealthyGroup();
        m_plan.pace.retryFor = 4h;
        QueueAnswers answers;
        answers.add({u"orders"_s, Question::ToleratesRepeats, u"mail"_s});
        m_accepts = [this](int) { return m_clock->now() >= 4h; };
        startChecked(answers);
        QVERIFY(runsUntil(State::Finished));
        QVERIFY(areAllProcessed(30, 1));
        QCOMPARE_LE(std::ranges::max(m_sends.values()), FailedCopies::mostSends);
    }
};

QTEST_GUILESS_MAIN(ResendLimitsTest)
#include "tst_resendlimits.moc"
