// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/recoverypass.h"

#include "journal/trash/journalarchive.h"
#include "redrive/unfinishedbatch.h"
#include "runnerfixture.h"

#include <QDateTime>
#include <QTest>

using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::redrive;

namespace {

DeadLetter twinLetter(const QString &content, int number, int count)
{
    DeadLetter letter;
    letter.rowId = u"%1-%2-of-%3"_s.arg(content).arg(number).arg(count);
    letter.address.queue = u"orders.dlq"_s;
    letter.sourceQueue = u"orders"_s;
    letter.payload = Slice::of(content.toUtf8());
    return letter;
}

//! A queue of messages that have only their content, and are numbered anew in each read.
class CountingBroker : public FakeBroker
{
public:
    CountingBroker()
    {
        BrokerInfo own = FakeBroker::info();
        Capabilities &can = own.capabilities;
        can.removal = RemovalReach::RowOnly;
        can.settlement = Settlement::Acknowledge;
        can.identity = Identity::Weak;
        can.deduplication = Deduplication::None;
        can.reading = ReadEffect::Received;
        can.removesByReceipt = true;
        setInfo(own);
        pages.always([this](const LetterQuery &, const LetterCursor &) {
            LetterPage page{.letters = failedAgain};
            for (const auto &[content, count] : counts.asKeyValueRange()) {
                for (int number = 1; number <= count; ++number)
                    page.letters.push_back(twinLetter(content, number, count));
            }
            return page;
        });
        reservations.always([this](const DeadLetter &letter) {
            return counts.value(contentOf(letter.rowId)) > 0 ? Reservation::Held : Reservation::Gone;
        });
        removes.always([this](const DeadLetter &letter) {
            int &count = counts[contentOf(letter.rowId)];
            const auto status = count > 0 ? RemoveStatus::Removed : RemoveStatus::Gone;
            count = std::max(0, count - 1);
            return RemoveReceipt{.status = status};
        });
        pushes.always([this](const PushItem &item) {
            published << item.transactionId;
            return PushReceipt{.transactionId = item.transactionId, .to = item.to};
        });
    }
    [[nodiscard]] std::optional<Twins> twinsOf(const LetterKey &key) const override
    {
        return Twins{contentOf(key.rowId), key.rowId.section(u'-', 3).toInt()};
    }
    std::shared_ptr<Lease> lease() override
    {
        ++leases;
        return FakeBroker::lease();
    }

    QMap<QString, int> counts;
    std::vector<DeadLetter> failedAgain;
    QStringList published;
    int leases = 0;

private:
    static QString contentOf(const QString &rowId) { return rowId.section(u'-', 0, 0); }
};

} // namespace

//! Recovery on a broker that acknowledges and identifies messages by their content.
class ResolveTwinsTest : public QObject, protected RunnerFixture
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        setUp(0);
        auto broker = std::make_unique<CountingBroker>();
        m_queue = broker.get();
        m_broker = std::move(broker);
        m_redriver = std::make_unique<Redriver>(origin, *m_journal);
        m_redriver->setBroker(m_queue);
    }
    void cleanup()
    {
        m_redriver.reset();
        tearDown();
    }

    void sentIsAcknowledgedOnlyIfSurplus_data()
    {
        QTest::addColumn<int>("listed");
        QTest::addColumn<int>("sent");
        QTest::addColumn<int>("present");
        QTest::addColumn<int>("left");
        QTest::addColumn<int>("stillOpen");
        QTest::newRow("unique, present") << 1 << 1 << 1 << 0 << 0;
        QTest::newRow("unique, absent") << 1 << 1 << 0 << 0 << 0;
        QTest::newRow("no ack arrived") << 5 << 3 << 5 << 2 << 0;
        QTest::newRow("one ack arrived") << 5 << 3 << 4 << 2 << 0;
        QTest::newRow("all acks arrived") << 5 << 3 << 2 << 2 << 0;
        QTest::newRow("others left too") << 5 << 3 << 1 << 1 << 0;
        QTest::newRow("more arrived") << 5 << 3 << 6 << 6 << 3;
    }
    void sentIsAcknowledgedOnlyIfSurplus()
    {
        QFETCH(const int, listed);
        QFETCH(const int, sent);
        QFETCH(const int, present);
        QFETCH(const int, left);
        QFETCH(const int, stillOpen);
        m_queue->counts[u"a"_s] = listed;
        for (int number = 1; number <= sent; ++number) {
            m_queue->removes.failNext(timeout);
            QCOMPARE(republish(twinLetter(u"a"_s, number, listed), 7).outcome, Outcome::SentNotRemoved);
        }
        m_queue->counts[u"a"_s] = present;
        m_queue->leases = 0;
        QCOMPARE(resolveAll().stillOpen, stillOpen);
        QCOMPARE(m_queue->counts[u"a"_s], left);
        QCOMPARE(m_queue->published.size(), sent);
        QCOMPARE(m_queue->published.removeDuplicates(), 0);
        QCOMPARE(m_queue->leases, 1);
        QCOMPARE(m_queue->leasesOpen(), 0);
        QCOMPARE(m_queue->pages.count(), listed > 1 ? 1 : 0);
    }

    void earlierRemovalOfAnotherRunLeavesDoubt()
    {
        const JournalEntry entry{.id = 5, .run = 2};
        const std::vector<TwinRemoval> earlier{{.entry = 1, .run = 1, .isDone = true}};
        QCOMPARE(surplusOf(entry, 3, 3, earlier), Surplus::Proven);
        QCOMPARE(surplusOf(entry, 3, 2, earlier), Surplus::Doubtful);
        QCOMPARE(surplusOf(entry, 3, 1, earlier), Surplus::None);
        QCOMPARE(surplusOf(entry, 3, 2, {{.entry = 1, .run = 2, .isDone = true}}), Surplus::Proven);
        QCOMPARE(surplusOf(entry, 3, 2, {{.entry = 6, .run = 3, .isDone = true}}), Surplus::Proven);
    }

    void renumberedTwinIsNotSentWhileOneIsUnresolved()
    {
        m_queue->counts = {{u"a"_s, 3}, {u"b"_s, 1}};
        m_queue->removes.failNext(timeout);
        QCOMPARE(republish(twinLetter(u"a"_s, 1, 3), 7).outcome, Outcome::SentNotRemoved);
        QCOMPARE(republish(twinLetter(u"a"_s, 2, 3), 7).outcome, Outcome::Done); // the run resumes
        QCOMPARE(republish(twinLetter(u"a"_s, 1, 2)).code, VerdictCode::Unresolved);
        QCOMPARE(republish(twinLetter(u"b"_s, 1, 1)).outcome, Outcome::Done);
        QCOMPARE(resolveAll().closed, 1);
        QCOMPARE(m_queue->counts[u"a"_s], 1);
        QCOMPARE(republish(twinLetter(u"a"_s, 1, 1)).outcome, Outcome::Done);
    }

    void unknownIsResentWithTheSameId()
    {
        const Verdict lost = losePush();
        QCOMPARE(resolveAll().stillOpen, 1);
        QCOMPARE(m_queue->pushes.count(), 1);
        QCOMPARE(m_queue->counts[u"a"_s], 1);
        QCOMPARE(resolveAll(UnfinishedBatch::Mode::NotSent).closed, 1);
        QCOMPARE(republish(twinLetter(u"a"_s, 1, 1)).outcome, Outcome::Done);
        QCOMPARE(m_queue->published, QStringList{lost.newTransactionId});
    }

    void deadLetterWithTheIdProvesItWasSent()
    {
        failAgain(losePush());
        QCOMPARE(resolveAll().closed, 1);
        QCOMPARE(m_queue->counts[u"a"_s], 0);
        QCOMPARE(m_queue->pushes.count(), 1);
    }

    void sameKeyAgainNeedsConfirmationAndItsIdProvesNothing()
    {
        m_queue->counts[u"a"_s] = 1;
        const DeadLetter letter = twinLetter(u"a"_s, 1, 1);
        failAgain(republish(letter));
        m_queue->counts[u"a"_s] = 1;
        QCOMPARE(republish(letter).code, VerdictCode::SentBefore);
        m_queue->pushes.failNext(timeout);
        QCOMPARE(await(m_redriver->execute(RedriveRequest::republish(letter, "a", home, true, true))).outcome,
                 Outcome::Unknown);
        QCOMPARE(resolveAll().stillOpen, 1);
        QCOMPARE(m_queue->counts[u"a"_s], 1);
    }

    void unknownAndAbsentOffersTheSavedCopy()
    {
        losePush();
        m_queue->counts.clear();
        QCOMPARE(resolveAll().stillOpen, 1);
        JournalArchive archive(*m_journal);
        QCOMPARE(await(archive.trash({}))->letters.size(), 1U);
        m_queue->pages.failNext(timeout); // a later attempt that fails must leave it there
        QCOMPARE(resolveAll().closed, 0);
        QCOMPARE(await(archive.trash({}))->letters.size(), 1U);
        QCOMPARE(resolveAll(UnfinishedBatch::Mode::NotSent).closed, 1);
        const auto trash = await(archive.trash({}));
        QCOMPARE(trash->letters.size(), 1U);
        const DeadLetter saved = await(archive.letter(trash->letters.front().entry.id)).value_or(DeadLetter());
        QCOMPARE(await(m_redriver->execute(test::pushRequest(saved, saved.payload.bytes(), home))).outcome,
                 Outcome::Done);
    }

    void incompleteReadProvesNothing()
    {
        m_queue->counts[u"a"_s] = 2;
        m_queue->removes.failNext(timeout);
        republish(twinLetter(u"a"_s, 1, 2));
        m_queue->pages.answer(LetterPage{.unseen = 2});
        QCOMPARE(resolveAll().stillOpen, 1);
        QCOMPARE(m_queue->counts[u"a"_s], 2);
    }

    void planThatRunsTwiceTakesNoOtherTwin()
    {
        m_queue->counts[u"a"_s] = 3;
        m_plan = {.action = RedriveAction::Remove,
                  .letters = {twinLetter(u"a"_s, 1, 3)},
                  .reason = u"test"_s,
                  .madeAt = QDateTime::currentMSecsSinceEpoch()};
        for (const RowState state : {RowState::Done, RowState::Gone}) {
            make();
            QVERIFY(runs());
            QCOMPARE(count(state), 1);
            QCOMPARE(m_queue->counts[u"a"_s], 2);
        }
    }

    void copyThatKeepsItsOriginalNeedsNoRead()
    {
        m_queue->counts[u"a"_s] = 1;
        const auto request = RedriveRequest::republish(twinLetter(u"a"_s, 1, 2), "a", home, false);
        QCOMPARE(await(m_redriver->execute(request)).outcome, Outcome::Done);
        QCOMPARE(m_queue->counts[u"a"_s], 1);
        QCOMPARE(m_queue->pages.count(), 0);
        QCOMPARE(m_queue->leasesOpen(), 0);
    }

private:
    Verdict republish(const DeadLetter &letter, qint64 run = 0)
    {
        const auto action = std::make_shared<Action>(
            Action{.request = RedriveRequest::republish(letter, letter.payload.bytes(), home, true)});
        std::ignore = await(m_redriver->prepare({action}, {.run = run}).then([] { return true; }));
        return await(BatchSender::send(action));
    }
    Verdict losePush()
    {
        m_queue->counts[u"a"_s] = 1;
        m_queue->pushes.failNext(timeout);
        return republish(twinLetter(u"a"_s, 1, 1));
    }
    void failAgain(const Verdict &sent)
    {
        m_queue->failedAgain = {twinLetter(u"z"_s, 1, 1)};
        m_queue->failedAgain.front().transactionId = sent.newTransactionId;
    }
    UnfinishedBatch::Summary resolveAll(UnfinishedBatch::Mode mode = UnfinishedBatch::Mode::FindOut)
    {
        UnfinishedBatch batch(*m_redriver, *m_journal);
        return await(batch.run(await(m_journal->unfinished()).value_or(std::vector<JournalEntry>()), mode));
    }

    CountingBroker *m_queue = nullptr;
    std::unique_ptr<Redriver> m_redriver;
};

QTEST_GUILESS_MAIN(ResolveTwinsTest)
#include "tst_resolvetwins.moc"
#include "redrive/send/batchsender.h"
#include "support/pushrequest.h"
