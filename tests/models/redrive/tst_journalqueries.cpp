// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/redrive/runnerfixture.h"

#include "messages/list/manyletters.h"
#include "redrive/preflight/journalqueries.h"
#include "redrive/preflight/preflight.h"
#include "support/journalsteps.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;
using test::sampleLetter;
using namespace dlo::test::redrive;

//! The shortcuts for many letters change no answer.
class PlanAsksTest : public QObject, protected RunnerFixture
{
    Q_OBJECT

    void claim(const DeadLetter &letter, const QString &broker = origin.broker)
    {
        QVERIFY(await(test::claimEntry(m_journal.get(), {.broker = broker, .letter = letter.key()}, letter)));
    }

private Q_SLOTS:
    void cleanup() { tearDown(); }

    void knowsAMessageWhateverItsNames()
    {
        setUp(0);
        claim(sampleLetter(1), u"another broker"_s);
        QVERIFY(await(journalqueries::knownMessages(m_journal.get(), origin.broker, 100))->isEmpty());
        std::vector<DeadLetter> letters;
        for (const QString &name : {u"plain-1"_s, u"a/b%2F c"_s, u"ü_.~"_s, QString(QChar(0xd800)), QString()}) {
            letters.push_back(sampleLetter(2, u"queue"_s + name));
            letters.back().transactionId = name;
            claim(letters.back());
        }
        const auto known = await(journalqueries::knownMessages(m_journal.get(), origin.broker, 100));
        QVERIFY(known && !known->mayContain(sampleLetter(1).key()));
        for (DeadLetter &letter : letters) {
            letter.rowId = letter.address.group = u"of a sibling"_s;
            QVERIFY(known->mayContain(letter.key()));
        }
        // For one letter the journal is not read to its end.
        QVERIFY(
            await(journalqueries::knownMessages(m_journal.get(), origin.broker, 1))->mayContain(sampleLetter(1).key()));
    }

    void everyBatchIsChecked()
    {
        constexpr int letters = 2 * int(fewLetters) + 500;
        setUp(letters);
        m_broker->setPageSize(500);
        claim(sampleLetter(letters));
        QVERIFY(await(m_broker->remove(sampleLetter(letters - 1))));
        Preflight preflight(m_plan, origin, *m_journal);
        preflight.setBroker(m_broker.get());
        preflight.start();
        QVERIFY(QTest::qWaitFor([&] { return preflight.state() == Preflight::State::Finished; }, 60'000));
        QCOMPARE(preflight.row(letters - 1).state, RowState::Skipped);
        QCOMPARE(preflight.row(letters - 2).state, RowState::Gone);
        QCOMPARE(preflight.counts().of(RowState::Done), letters - 2);
        QCOMPARE(m_broker->pages.count(), 9);
    }

    void derivedValuesAreSharedByCopiesOnly()
    {
        setUp(int(fewLetters) + 1);
        int made = 0;
        const auto make = [&made] { return ++made; };
        QCOMPARE(m_plan.letters.derived(0, make), 1);
        QCOMPARE(PlannedLetters(m_plan.letters).derived(0, make), 1);
        QCOMPARE(m_plan.letters.derived(1, make), 2);
        QCOMPARE(m_plan.letters.only(std::vector<quint32>(fewLetters + 1)).derived(0, make), 3);
        RedriveLanes inPlanOrder(m_plan);
        QCOMPARE(inPlanOrder.next(), 0U);
        QCOMPARE(RedriveLanes(m_plan).left(), fewLetters + 1);
    }
};

QTEST_GUILESS_MAIN(PlanAsksTest)
#include "tst_journalqueries.moc"
