// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/journalrescues.h"

#include "journal/trash/journalarchive.h"
#include "runnerfixture.h"
#include "support/pushrequest.h"

#include <QTest>

using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::redrive;

class JournalRescuesTest : public QObject, protected RunnerFixture
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        setUp(1);
        m_log = journalRescues(*m_journal, [] { return origin.stamp({}); }, [this] { return m_mayRenew; });
    }
    void cleanup() { tearDown(); }

    void renewedLeavesNothing()
    {
        auto first = m_log->save(sampleLetter(1));
        auto twin = m_log->save(sampleLetter(1));
        const auto ids = {await(std::move(first)).value_or(0), await(std::move(twin)).value_or(0)};
        QCOMPARE(await(m_journal->entries())->size(), 2U);
        QVERIFY(await(m_journal->unfinished())->empty());
        for (const qint64 id : ids)
            m_log->finish(id, RescueLog::Outcome::Renewed); // the journal runs its calls in order
        QVERIFY(await(m_journal->entries())->empty());
    }

    void savesWhileReadOnly()
    {
        m_mayRenew = false;
        QVERIFY(!m_log->mayRenew());
        QVERIFY(await(m_log->save(sampleLetter(1))));
        m_mayRenew = true;
        QVERIFY(m_log->mayRenew());
        m_journal.reset();
        QVERIFY(!m_log->mayRenew());
        QVERIFY(!await(m_log->save(sampleLetter(1))));
    }

    void refusesWhatItCannotStore()
    {
        DeadLetter letter = sampleLetter(1);
        letter.protection = Protection::DecryptedHere;
        QCOMPARE(await(m_log->save(letter)).error_or(Error()).code, u"payload-not-kept"_s);
    }

    void unfinishedCanBeRestored_data()
    {
        QTest::addColumn<int>("outcome"); // -1: a crash
        QTest::addColumn<QString>("code");
        QTest::addColumn<bool>("byHand");
        QTest::newRow("crash") << -1 << u"rescue-unknown"_s << false;
        QTest::newRow("unknown") << int(RescueLog::Outcome::Unknown) << u"rescue-unknown"_s << true;
        QTest::newRow("failed") << int(RescueLog::Outcome::NotRenewed) << u"rescue-failed"_s << true;
        QTest::newRow("doubled") << int(RescueLog::Outcome::Doubled) << u"rescue-doubled"_s << false;
    }
    void unfinishedCanBeRestored()
    {
        QFETCH(const int, outcome);
        QFETCH(const QString, code);
        QFETCH(const bool, byHand);
        const DeadLetter letter = sampleLetter(1);
        const qint64 id = await(m_log->save(letter)).value_or(0);
        if (outcome >= 0)
            m_log->finish(id, RescueLog::Outcome(outcome));
        QVERIFY(await(m_journal->ready()));
        m_journal.reset();
        m_journal = std::make_unique<Journal>(m_file);
        const auto open = await(m_journal->unfinished());
        QCOMPARE(open->size(), 1U);
        QCOMPARE(codeName(rescueCodeOf(open->front())), code);
        const JournalEntry copy{.broker = origin.broker, .action = RedriveAction::Push, .letter = letter.key()};
        QVERIFY(!await(m_journal->claimRefusals({copy})).value().contains(u"sent-before"_s));
        QVERIFY(await(m_journal->followed(origin.broker, 0))->empty());
        const JournalEntry redrive = origin.stamp({.action = RedriveAction::Republish, .letter = letter.key()});
        QCOMPARE(await(m_journal->claimRefusals({redrive}))->front(), QString());

        Redriver redriver(origin, *m_journal);
        redriver.setBroker(m_broker.get());
        const Verdict closed = await(byHand ? redriver.settle(open->front(), false) : redriver.resolve(open->front()));
        QCOMPARE(codeName(closed), code);
        QCOMPARE(m_broker->removes.count() + m_broker->pushes.count() + m_broker->pages.count(), 0);
        QVERIFY(await(m_journal->unfinished())->empty());
        JournalArchive archive(*m_journal);
        QCOMPARE(await(archive.trash({}))->letters.size(), 1U);
        const DeadLetter saved = await(archive.letter(id)).value_or(DeadLetter());
        QCOMPARE(await(redriver.execute(test::pushRequest(saved, saved.payload.bytes(), home))).outcome, Outcome::Done);
        QCOMPARE(m_broker->stored().at(0).payload, letter.payload.bytes());
    }

private:
    std::shared_ptr<RescueLog> m_log;
    bool m_mayRenew = true;
};

QTEST_GUILESS_MAIN(JournalRescuesTest)
#include "tst_journalrescues.moc"
