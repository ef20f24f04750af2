// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "pacedrunfixture.h"
#include "redrive/transactionid.h"

using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::redrive;

//! Someone else redrives the messages of a waiting run, and they fail again.
class ReturnedMessagesTest : public QObject, protected PacedRunFixture
{
    Q_OBJECT

private Q_SLOTS:
    void cleanup()
    {
        tearDown();
        QVERIFY(m_sumsUp);
    }

    void messagesThatAnotherRedriveBroughtBackAreSentInOrder_data()
    {
        QTest::addColumn<QString>("way");
        for (const char *name : {"replay", "republish", "replay twice", "another tool"})
            QTest::newRow(name) << QString::fromLatin1(name);
    }

    void messagesThatAnotherRedriveBroughtBackAreSentInOrder()
    {
        QFETCH(const QString, way);
        fill(30, 1);
        m_plan.pace.retryFor = 4h;
        failAfter(0);
        startChecked();
        QVERIFY(runsUntil(State::Paused));
        const QList<int> orders{1, 2, 9, 11, 12, 30}; // some are failed copies of the run
        redriveElsewhere(orders, [&way](const DeadLetter &letter) -> QString {
            if (way == u"republish")
                return sharedTransactionId(letter, letter.payload.view());
            return way == u"another tool" ? QString(u"new-"_s + letter.rowId) : replayed(letter);
        });
        if (way == u"replay twice")
            redriveElsewhere(orders, replayed);
        recover();
        QVERIFY(runsUntil(State::Finished));
        QVERIFY(areAllProcessed(30, 1));
        QCOMPARE(count(RowState::Done), 30);
        QCOMPARE(await(m_journal->diedOfRun(1)).value_or(QHash<LetterKey, LetterKey>{{}}).size(), 0);
    }

    void theFailuresOfALargerStepAfterAProbeAreSentToo()
    {
        fill(80);
        m_plan.pace.retryFor = 4h;
        failAfter(0);
        startChecked();
        QVERIFY(runsUntil(State::Paused));
        redriveElsewhere({11, 12, 13, 14, 15, 16, 17, 18, 19, 20}, replayed);
        const int before = m_failures;
        QVERIFY(runsUntil([this] { return m_runner->pacer().probes() == 3 && m_runner->retries().due(); }));
        QCOMPARE(m_failures - before, 3); // a try is one message
        // The consumer recovers for a probe, and then fails the first half of the next step.
        int tries = 0;
        m_accepts = [&tries](int) {
            ++tries;
            return tries == 1 || tries > 1 + PaceRule::firstSize / 2;
        };
        QVERIFY(runsUntil(State::Finished));
        QCOMPARE(count(RowState::Done), 80);
        QCOMPARE(m_processed.size(), 80);
        QVERIFY(m_broker->lettersThere().empty());
    }

    void aMessageThatAnotherChangedStaysAndOneThatPassedIsGone()
    {
        fill(30, 30);
        m_plan.pace.retryFor = 4h;
        failAfter(0);
        startChecked();
        QVERIFY(runsUntil(State::Paused));
        redriveElsewhere({20}, [](DeadLetter &letter) {
            letter.payload = Slice::of(QByteArray("99"));
            return sharedTransactionId(letter, letter.payload.view());
        });
        auto letters = m_broker->lettersThere();
        std::erase_if(letters, [](const DeadLetter &each) { return each.payload.view() == "21"; });
        m_broker->setLetters(letters);
        recover();
        QVERIFY(runsUntil(State::Finished));
        QCOMPARE(m_runner->row(19).state, RowState::Skipped);
        QCOMPARE(m_runner->row(19).detail, u"changed-by-another"_s);
        QCOMPARE(m_runner->row(20).state, RowState::Gone);
        QCOMPARE(m_processed.size(), 28);
        QCOMPARE(m_broker->lettersThere().size(), 1U);
    }

    void aMessageThatReturnsAfterItsTurnIsFoundAtTheEnd()
    {
        fill(30, 1);
        m_plan.pace.retryFor = 4h;
        failAfter(0);
        startChecked();
        QVERIFY(runsUntil(State::Paused));
        auto letters = m_broker->lettersThere();
        const DeadLetter underWay = m_plan.letters[14];
        std::erase_if(letters, [&](const DeadLetter &each) { return each.key() == underWay.key(); });
        m_broker->setLetters(letters);
        m_accepts = [this, underWay](int order) {
            if (order == 30)
                addDeadLetter(underWay, replayed(underWay));
            return true;
        };
        QVERIFY(runsUntil(State::Finished));
        QCOMPARE(count(RowState::Done), 30);
        QCOMPARE(m_runner->overtaken(), 1);
        QVERIFY(m_broker->lettersThere().empty());
    }
};

QTEST_GUILESS_MAIN(ReturnedMessagesTest)
#include "tst_returnedmessages.moc"
