// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "runnerfixture.h"

#include "support/loopwatch.h"
#include "support/scale.h"
#include "support/thawed.h"

#include <QSet>
#include <QSignalSpy>
#include <QTest>

#include <chrono>

using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::redrive;
using State = RedriveRunner::State;

//! What a window that shows it has to bear.
class RedriveRunnerManyTest : public QObject, protected RunnerFixture
{
    Q_OBJECT
private Q_SLOTS:
    void init() { setUp(100); }
    void cleanup() { tearDown(); }
    void progressIsToldAtAPace();
    void aLargePlanEnds();
};

void RedriveRunnerManyTest::progressIsToldAtAPace()
{
    makeManual();
    QSignalSpy progress(m_runner.get(), &RedriveRunner::progressed);
    QVERIFY(runs()); // no time passes
    QVERIFY(progress.count() <= 3);
    QSet<qsizetype> told;
    for (const auto &arguments : progress) {
        for (const qsizetype row : arguments.front().value<QList<qsizetype>>())
            told.insert(row);
    }
    QCOMPARE(told.size(), 100);
}

//! Nothing that grows with the plan happens on the thread that paints. Without the journal, which is measured
//! elsewhere.
void RedriveRunnerManyTest::aLargePlanEnds()
{
    constexpr int many = test::scaled(3'000, 100'000);
    test::refreeze(m_plan.letters, [&](auto &list) {
        list.clear();
        for (int number = 0; number < many; ++number) {
            list.push_back(sampleLetter(number));
            list.back().payload = {};
        }
    });
    m_plan.action = RedriveAction::Republish;
    m_plan.pace.keepOrder = true;
    make(std::make_unique<SystemRedriveClock>());
    QObject::disconnect(m_runner.get(), nullptr, m_runner.get(), nullptr); // check() looks at all rows
    LoopWatch watch;
    m_runner->start();
    QVERIFY(reaches(State::Finished, 150'000));
    watch.report();
    QCOMPARE(count(RowState::Refused), many);
    QCOMPARE(codeOf(9), u"no-payload"_s);
}

QTEST_GUILESS_MAIN(RedriveRunnerManyTest)
#include "tst_redriverunnermany.moc"
#include "support/scale.h"
