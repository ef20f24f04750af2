// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "runnerfixture.h"

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test::redrive;

//! A paused run checks its remaining messages before it goes on.
class RestCheckTest : public QObject, RunnerFixture
{
    Q_OBJECT

    //! Of four messages, the first is sent.
    bool pauseAfterOne()
    {
        m_plan.pace = {.concurrency = 1, .keepOrder = true};
        m_broker->setGroups({{.name = m_plan.letters[0].address.group, .queue = m_plan.letters[0].address.queue}});
        make();
        checkRestWith([this] { return m_checksWithBroker ? m_broker.get() : nullptr; });
        m_broker->replays.hold();
        m_runner->start();
        if (!QTest::qWaitFor([this] { return m_broker->replays.waiting() == 1; }, test::tryTimeout()))
            return false;
        m_runner->pause();
        m_broker->replays.gate().open();
        return reaches(RedriveRunner::State::Paused);
    }

    bool m_checksWithBroker = true;

private Q_SLOTS:
    void init() { setUp(4); }
    void cleanup() { tearDown(); }

    void aNewHarmKeepsTheRestInTheDlq()
    {
        QVERIFY(pauseAfterOne());
        const Address at = m_plan.letters[0].address;
        m_broker->setGroups({{.name = at.group, .queue = at.queue}, {.name = u"mail"_s, .queue = at.queue}});
        m_runner->resume();
        QVERIFY(reaches(RedriveRunner::State::Finished));
        QCOMPARE(m_broker->replays.count(), 1);
        QCOMPARE(m_runner->counts().of(RowState::Skipped), 3);
        QCOMPARE(m_runner->row(3).detail, u"all-groups"_s);
    }

    void nothingIsSentUntilTheCheckHasFinished()
    {
        QVERIFY(pauseAfterOne());
        m_checksWithBroker = false;
        m_runner->resume();
        QVERIFY(reaches(RedriveRunner::State::Paused));
        QCOMPARE(m_runner->haltReason(), HaltReason::NotConnected);
        QCOMPARE(m_broker->replays.count(), 1);

        m_checksWithBroker = true;
        m_runner->resume();
        QVERIFY(reaches(RedriveRunner::State::Finished));
        QCOMPARE(m_runner->counts().of(RowState::Done), 4);
    }
};

QTEST_GUILESS_MAIN(RestCheckTest)
#include "tst_restcheck.moc"
