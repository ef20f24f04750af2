// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/redrive/pacedrunfixture.h"
#include "redrive/plan/runkeeper.h"

using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::redrive;

//! The rest of an interrupted run has its failed copies, not their originals.
class ResumedCopiesTest : public QObject, protected PacedRunFixture
{
    Q_OBJECT

private Q_SLOTS:
    void cleanup()
    {
        tearDown();
        QVERIFY(m_sumsUp);
    }

    void theCheckCountsNoneAsGone_data()
    {
        QTest::addColumn<bool>("hasAnotherGroup");
        QTest::newRow("allowed") << false;
        QTest::newRow("refused") << true;
    }
    void theCheckCountsNoneAsGone()
    {
        QFETCH(const bool, hasAnotherGroup);
        fill(12, 1);
        failAfter(0);
        SavedPlan saved;
        saved.head.action = m_plan.action;
        saved.head.pace = m_plan.pace;
        saved.letters = m_plan.letters;
        auto *keeper = new RunKeeper(&makeManual(), *m_journal, {.broker = origin.broker});
        QVERIFY(await(keeper->begin(saved)));
        m_runner->start();
        QVERIFY(runsUntil(State::Paused));
        const qint64 run = m_runner->run();
        m_runner.reset();
        if (hasAnotherGroup)
            addHealthyGroup();

        const auto taken = await(RunKeeper::take(m_journal.get(), run));
        QVERIFY(taken);
        const auto rest = await(RunKeeper::withReturned(m_journal.get(), m_broker.get(), *taken));
        QVERIFY(rest);
        QCOMPARE(rest->plan.failedCopies.size(), 10);
        PlanCheck check(rest->plan.redrivePlan(), {}, [this](RedrivePlan pass, QObject *parent) {
            auto *preflight = new Preflight(std::move(pass), origin, *m_journal, parent);
            preflight->setBroker(m_broker.get());
            return preflight;
        });
        check.start();
        QTRY_COMPARE(check.state(), PlanCheck::State::Finished);
        QCOMPARE(check.whole().counts().of(RowState::Gone), 0);
        QCOMPARE(check.leftOutCount(), hasAnotherGroup ? 12 : 0);
    }
};

QTEST_GUILESS_MAIN(ResumedCopiesTest)
#include "tst_resumedcopies.moc"
