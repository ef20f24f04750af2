// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/returnedoriginals.h"

#include "journal/entries/removalchecks.h"
#include "journal/journalworker.h"
#include "journal/trash/trashemptying.h"
#include "redrive/recoverypass.h"
#include "redrive/send/batchsender.h"
#include "redrive/unfinishedbatch.h"
#include "runnerfixture.h"
#include "support/forgetfulbroker.h"
#include "redrive/verification/originalsightings.h"
#include "redrive/verification/verificationstore.h"

#include <QDateTime>
#include <QTest>

#include <ranges>

using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::redrive;

namespace {

QStringList words(const QString &text)
{
    return text.split(u' ', Qt::SkipEmptyParts);
}

} // namespace

//! Originals that come back because the broker has lost their acknowledgements.
class ReturnedOriginalsTest : public QObject, protected RunnerFixture
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        setUp(0);
        auto broker = std::make_unique<ForgetfulBroker>();
        m_dlq = broker.get();
        m_broker = std::move(broker);
        m_redriver = std::make_unique<Redriver>(origin, *m_journal);
        m_redriver->setBroker(m_dlq);
        m_run = await(m_journal->beginRun({.broker = origin.broker})).value_or(0);
    }
    void cleanup()
    {
        m_redriver.reset();
        tearDown();
    }

    void afterARestart_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<int>("sent"); // from the head
        QTest::addColumn<QString>("after");
        QTest::addColumn<QString>("left");
        QTest::addColumn<int>("lookAlikes");
        const auto row
            = [](const char *name, const char *before, int sent, const char *after, const char *left, int lookAlikes) {
                  QTest::newRow(name) << QString::fromUtf8(before) << sent << QString::fromUtf8(after)
                                      << QString::fromUtf8(left) << lookAlikes;
              };
        row("all return", "dated1 dated2 dated3", 2, "dated1 dated2 dated3 dated4", "dated3 dated4", 0);
        row("one returns", "dated1 dated2 dated3", 3, "dated3", "", 0);
        row("none returns", "dated1 dated2", 1, "dated2", "dated2", 0);
        row("twins return", "dated dated dated", 2, "dated dated dated", "dated", 0);
        row("one twin returns", "dated dated dated", 2, "dated dated", "dated", 0);
        row("an unsent twin stays", "dated dated dated", 2, "dated", "dated", 0);
        row("more twins than were sent", "dated dated", 1, "dated dated dated", "dated dated dated", 1);
        row("the same job may have failed later", "job", 1, "job", "job", 1);
        row("an ID may be that of the copy", "id", 1, "id", "id", 1);
        row("the restart may have lost the copy", "datedtransient", 1, "datedtransient", "datedtransient", 1);
    }
    void afterARestart()
    {
        QFETCH(const QString, before);
        QFETCH(const int, sent);
        QFETCH(const QString, after);
        QFETCH(const QString, left);
        QFETCH(const int, lookAlikes);
        act(before, sent);
        restartWith(after);
        const auto summary = resolve();
        QCOMPARE(m_dlq->queue, words(left));
        QCOMPARE(summary.returned, words(after).size() - words(left).size());
        QCOMPARE(m_found.pending.size(), size_t(summary.returned));
        QCOMPARE(m_found.lookAlikes.value(u"orders.dlq"_s), lookAlikes);
        QCOMPARE(m_dlq->pushes.count(), sent);
        QVERIFY(await(m_journal->unfinished())->empty());
        resolve();
        QCOMPARE(m_dlq->pages.count(), 1);
    }

    void healthyBrokerIsNotRead()
    {
        act(u"dated"_s, 1);
        m_dlq->queue = {u"dated"_s}; // it failed within the same second, after the read
        for (const auto started : {m_dlq->started, std::optional<EpochMs>()}) {
            m_dlq->started = started;
            QCOMPARE(resolve().returned, 0);
        }
        QCOMPARE(m_dlq->pages.count(), 0);
        QCOMPARE(m_dlq->queue.size(), 1);
    }

    void deletedOnesReturnAfterEachCrash()
    {
        act(u"dated1 datedtransient"_s, 2, RedriveAction::Remove);
        for (int crash = 0; crash < 2; ++crash) {
            restartWith(u"dated1 datedtransient"_s);
            QCOMPARE(resolve().returned, 2);
            QCOMPARE(m_dlq->queue, QStringList());
        }
        QCOMPARE(await(m_journal->entry(1))->reason, u"junk"_s);
        QCOMPARE(await(m_journal->kept(1))->payload.bytes(), "dated1");
        QCOMPARE(await(callJournal(m_journal.get(), removalchecks::returnedAmong, QList<qint64>{2, 3})).value(),
                 QSet<qint64>{2});
    }

    void brokenRunNeedsNoRestart_data()
    {
        QTest::addColumn<QString>("stuck");
        QTest::addColumn<QString>("after");
        QTest::addColumn<QString>("left");
        QTest::newRow("ahead of the unsent one") << u"x"_s << u"a b x"_s << u"x"_s;
        QTest::newRow("behind it, so newer") << u"x"_s << u"b x a"_s << u"x a"_s;
        QTest::newRow("out of order") << u"priority"_s << u"a b priority"_s << u"a b priority"_s;
    }
    void brokenRunNeedsNoRestart()
    {
        QFETCH(const QString, stuck);
        QFETCH(const QString, after);
        QFETCH(const QString, left);
        m_dlq->started.reset();
        act(u"a b "_s + stuck, 2);
        m_dlq->pushes.failNext(timeout);
        act(stuck, 1);
        m_dlq->queue = words(after);
        QCOMPARE(resolve().stillOpen, 1);
        QCOMPARE(m_dlq->queue, words(left));
        QCOMPARE(m_dlq->pages.count(), 1); // shared with the unknown outcome
    }

    void sightingAloneNeedsAnId()
    {
        m_dlq->started.reset();
        act(u"dated datedid"_s, 2);
        m_dlq->queue = words(u"dated datedid"_s);
        const verificationstore::Record seen{
            .redrive = {.run = m_run},
            .result = {.reason = Verification::Reason::OriginalsReturned, .at = QDateTime::currentMSecsSinceEpoch()}};
        QVERIFY(await(callJournal<JournalAccess::Write>(m_journal.get(), verificationstore::write, seen)));
        QCOMPARE(resolve().returned, 1);
        QCOMPARE(m_dlq->queue, QStringList{u"dated"_s});
    }

    void staysWithoutItsCopyInTheTrash()
    {
        act(u"dated"_s, 1);
        QVERIFY(await(
            callJournal<JournalAccess::WriteAlone>(m_journal.get(), trashemptying::empty, std::vector<qint64>{1})));
        restartWith(u"dated"_s);
        QCOMPARE(resolve().returned, 0);
        QCOMPARE(m_found.lookAlikes.size(), 1);
        QCOMPARE(m_dlq->queue.size(), 1);
    }

    void copyThatFailedAgainStays()
    {
        act(u"dated"_s, 1);
        restartWith(u"dated"_s);
        QVERIFY(await(m_journal->noteDiedAgain(1, m_dlq->list().front().key(), 0)));
        QCOMPARE(resolve().returned, 0);
        QCOMPARE(m_dlq->queue.size(), 1);
    }

    void unreadDlqIsSearchedAgain()
    {
        act(u"dated"_s, 1);
        restartWith(u"dated"_s);
        m_dlq->pages.failNext(timeout);
        resolve();
        QCOMPARE(m_found.unread.size(), 1);
        m_dlq->pages.answer(LetterPage{.unseen = 1});
        resolve();
        QCOMPARE(m_found.unread.size(), 1);
        QCOMPARE(resolve().returned, 1);
    }

    void searchAloneLeavesAPendingDelete()
    {
        act(u"dated"_s, 1);
        restartWith(u"dated"_s);
        const auto found
            = await(ReturnedOriginals::find(m_redriver.get(), m_journal.get(), {}, std::make_shared<RecoveryPass>()));
        QCOMPARE(found.pending.size(), 1U);
        QCOMPARE(m_dlq->queue.size(), 1);
        QCOMPARE(act(u"dated"_s, 1).outcome, Outcome::Refused);
        QCOMPARE(resolve().returned, 1);
        QCOMPARE(m_dlq->pushes.count(), 1);
    }

    void verificationSeesOnlyOldOriginalsInANewList()
    {
        act(u"dated job"_s, 2);
        m_dlq->queue = words(u"dated job"_s);
        const RedriveId run{.run = m_run};
        OriginalSightings sightings;
        for (const qint64 id : {1, 2})
            sightings.watch(run, await(m_journal->entry(id)).value(), m_dlq->clock());
        sightings.visit(m_dlq->list().back());
        QCOMPARE(sightings.queueOf(run), QString());
        sightings.visit(m_dlq->list().front());
        const EpochMs deletedAt = await(m_journal->entry(1))->changedAt;
        sightings.noteListedAt(deletedAt + 1);
        QCOMPARE(sightings.queueOf(run), u"orders.dlq"_s);
        sightings.noteListedAt(deletedAt - 1);
        QCOMPARE(sightings.queueOf(run), QString());
    }

private:
    //! On the first \a count messages of a DLQ with \a contents. Returns the last verdict.
    Verdict act(const QString &contents, int count, RedriveAction what = RedriveAction::Republish)
    {
        m_dlq->queue = words(contents);
        const auto letters = m_dlq->list();
        Verdict last;
        for (const DeadLetter &letter : letters | std::views::take(count)) {
            const auto action = std::make_shared<Action>(
                Action{.request = what == RedriveAction::Remove
                           ? RedriveRequest::remove(letter, u"junk"_s)
                           : RedriveRequest::republish(letter, letter.payload.bytes(), home, true)});
            std::ignore = await(m_redriver->prepare({action}, {.run = m_run}).then([] { return true; }));
            last = await(BatchSender::send(action));
        }
        return last;
    }
    void restartWith(const QString &contents)
    {
        m_dlq->queue = words(contents);
        const EpochMs start = QDateTime::currentMSecsSinceEpoch() + 1;
        m_dlq->started = start;
        QVERIFY(QTest::qWaitFor([start] { return QDateTime::currentMSecsSinceEpoch() > start; }));
    }
    UnfinishedBatch::Summary resolve()
    {
        UnfinishedBatch batch(*m_redriver, *m_journal);
        connect(&batch, &UnfinishedBatch::searched, this, [this](const ReturnedOriginals &found) { m_found = found; });
        const auto open = await(m_journal->unfinished()).value_or(std::vector<JournalEntry>());
        return await(batch.resolve(open, UnfinishedBatch::Dlqs::All));
    }

    ForgetfulBroker *m_dlq = nullptr;
    std::unique_ptr<Redriver> m_redriver;
    qint64 m_run = 0;
    ReturnedOriginals m_found;
};

QTEST_GUILESS_MAIN(ReturnedOriginalsTest)
#include "tst_returnedoriginals.moc"
