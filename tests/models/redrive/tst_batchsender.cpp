// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journalpeek.h"
#include "runnerfixture.h"

#include <QRandomGenerator>

using namespace Qt::StringLiterals;
using namespace dlo;

//! One lane on a broker that keeps the order of overlapping pushes.
class BatchSenderTest : public QObject, protected test::redrive::RunnerFixture
{
    Q_OBJECT
    static constexpr int messages = 60;

    [[nodiscard]] QList<int> stored() const
    {
        QList<int> numbers;
        for (const PushItem &item : m_broker->stored())
            numbers += item.payload.toInt();
        return numbers;
    }

    void loseResponse(int number, bool isStored, ErrorKind kind = ErrorKind::Network)
    {
        m_broker->pushes.always(
            [=, this, isLost = std::make_shared<bool>()](const PushItem &item) -> Result<PushReceipt> {
                if (item.payload.toInt() != number || std::exchange(*isLost, true))
                    return m_broker->store(item);
                if (isStored)
                    std::ignore = m_broker->store(item);
                return fail({.kind = kind, .mayHaveHappened = true});
            });
    }

    void mark(Journal &journal, bool wasSent)
    {
        const auto open = test::await(journal.unfinished()).value_or(std::vector<JournalEntry>());
        QCOMPARE(open.size(), 1U);
        Redriver redriver(m_runner->redriver().origin(), journal);
        QCOMPARE(test::await(redriver.settle(open.front(), wasSent)).code, VerdictCode::SettledByHand);
    }

    //! The first message goes alone, because only its delete can reveal a second operator.
    void startAndFillWindow()
    {
        m_broker->pushes.hold();
        make().start();
        QTRY_COMPARE(m_broker->pushes.waiting(), 1);
        m_broker->pushes.release();
        QTRY_COMPARE(m_broker->pushes.waiting(), 8);
    }

private Q_SLOTS:
    void init()
    {
        setUp(0);
        std::vector<DeadLetter> letters;
        letters.reserve(messages);
        for (int number = 0; number < messages; ++number)
            letters.emplace_back(test::sampleLetter(7 * number)).payload = Slice::of(QByteArray::number(number));
        m_broker->setLetters(letters);
        BrokerInfo info = m_broker->info();
        info.capabilities.pushed.keepsOrder = true;
        info.capabilities.removal = RemovalReach::RowOnly;
        m_broker->setInfo(info);
        m_plan = {.action = RedriveAction::Republish, .letters = letters, .pace = {.keepOrder = true, .attempts = 100}};
    }
    void cleanup() { tearDown(); }

    void fillsTheWindowInOrder()
    {
        startAndFillWindow();
        QTRY_COMPARE(test::peek(m_file, u"SELECT count(*) FROM entries WHERE step='sending'"_s), QStringList{u"16"_s});
        m_broker->openAll();
        QVERIFY(reaches(RedriveRunner::State::Finished));
        QCOMPARE(stored().size(), messages);
        QVERIFY(std::ranges::is_sorted(stored()));
    }

    void theCopyIdIsJournalledBeforeSettlement()
    {
        m_broker->removes.hold();
        make().start();
        QTRY_VERIFY(m_broker->removes.waiting() > 0);
        QCOMPARE(test::peek(m_file, u"SELECT min(new_message_id<>'') FROM entries WHERE step='removing'"_s),
                 QStringList{u"1"_s});
        m_broker->openAll();
        QVERIFY(reaches(RedriveRunner::State::Finished));
    }

    void uneditedPayloadIsStoredOnce()
    {
        make();
        QVERIFY(runs());
        QCOMPARE(test::peek(m_file, u"SELECT count(sent_payload) FROM entries"_s), QStringList{u"0"_s});
        QCOMPARE(test::await(m_journal->sentPayload(2)).value_or(std::nullopt), "1"_ba);
    }

    void leavesALaneToAnotherRun()
    {
        startAndFillWindow();
        const auto first = std::move(m_runner);
        first->disconnect();
        make();
        QVERIFY(runs());
        QCOMPARE(count(RowState::Skipped), messages - 1); // the first is done
        m_broker->openAll();
        QTRY_COMPARE(first->counts().of(RowState::Done), messages);
        QVERIFY(std::ranges::is_sorted(stored()));
    }

    void pauseKeepsTheOrder()
    {
        startAndFillWindow();
        m_runner->pause();
        m_broker->openAll();
        QVERIFY(reaches(RedriveRunner::State::Paused));
        QCOMPARE(stored().size(), 1 + 8);
        m_runner->resume();
        QVERIFY(reaches(RedriveRunner::State::Finished));
        QCOMPARE(stored().size(), messages);
        QVERIFY(std::ranges::is_sorted(stored()));
        QCOMPARE(m_runner->overtaken(), 0);
    }

    void pauseWithdrawsQueuedPushes()
    {
        m_broker->pushes.always([this](const PushItem &item) -> Result<PushReceipt> {
            if (item.withdrawal.stop_requested())
                return fail(withdrawnError());
            return m_broker->store(item);
        });
        startAndFillWindow();
        m_runner->pause();
        m_broker->openAll();
        QVERIFY(reaches(RedriveRunner::State::Paused));
        QCOMPARE(count(RowState::NotStarted), messages - 1);
        m_runner->resume();
        QVERIFY(reaches(RedriveRunner::State::Finished));
        QCOMPARE(stored().size(), messages);
        QVERIFY(std::ranges::is_sorted(stored()));
    }

    void aTimeoutEndsThePendingDeletes()
    {
        m_plan.pace.isAutomatic = true;
        m_plan.pace.keepOrder = false;
        BrokerInfo info = m_broker->info();
        info.capabilities.deletesPerRequest = 1;
        m_broker->setInfo(info);
        m_broker->removes.hold();
        m_broker->removes.always([](const DeadLetter &) -> Result<RemoveReceipt> {
            return fail({.kind = ErrorKind::Timeout, .mayHaveHappened = true});
        });
        make().start();
        QTRY_VERIFY(stored().size() > 40 && m_broker->removes.waiting() > 0);
        m_runner->pause();
        QTRY_COMPARE(test::peek(m_file, u"SELECT count(*) FROM entries WHERE step='sending'"_s), QStringList{u"0"_s});
        for (int inFlight = m_broker->removes.waiting(); inFlight > 0; --inFlight)
            m_broker->removes.release();
        QVERIFY(reaches(RedriveRunner::State::Paused)); // a further delete would be held
        QCOMPARE(count(RowState::SentNotRemoved), stored().size());
    }

    void resumeFollowsTheResolution_data()
    {
        QTest::addColumn<bool>("isPipelined");
        QTest::addColumn<bool>("isResolved");
        QTest::addColumn<bool>("wasStored");
        QTest::addColumn<bool>("isElsewhere");
        for (const bool isPipelined : {false, true}) {
            const char *kind = isPipelined ? "pipelined" : "one by one";
            QTest::addRow("%s, unresolved", kind) << isPipelined << false << false << false;
            QTest::addRow("%s, sent", kind) << isPipelined << true << true << false;
            QTest::addRow("%s, not sent", kind) << isPipelined << true << false << false;
            QTest::addRow("%s, not sent, other process", kind) << isPipelined << true << false << true;
        }
    }
    void resumeFollowsTheResolution()
    {
        QFETCH(const bool, isPipelined);
        QFETCH(const bool, isResolved);
        QFETCH(const bool, wasStored);
        QFETCH(const bool, isElsewhere);
        BrokerInfo info = m_broker->info();
        info.capabilities.pushed.keepsOrder = isPipelined;
        m_broker->setInfo(info);
        m_plan.pace.concurrency = 1;
        loseResponse(2, wasStored, ErrorKind::Malformed);
        make().start();
        QVERIFY(reaches(RedriveRunner::State::Paused));
        QCOMPARE(m_runner->haltReason(), HaltReason::OrderInDoubt);
        if (isElsewhere) {
            Journal other(m_file);
            mark(other, wasStored);
        } else if (isResolved) {
            mark(*m_journal, wasStored);
            QTRY_COMPARE(count(RowState::Unknown), 0);
            QCOMPARE(m_runner->haltReason(), HaltReason::None);
        }
        m_runner->resume();
        QVERIFY(reaches(RedriveRunner::State::Finished));
        QCOMPARE(stored().size(), isResolved ? messages : messages - 1);
        QVERIFY(std::ranges::is_sorted(stored()));
        QCOMPARE(m_runner->overtaken(), isResolved ? 0 : 1);
        QVERIFY(m_sumsUp);
    }

    void aMessageThatHadArrivedWasNotOvertaken()
    {
        loseResponse(2, true, ErrorKind::Malformed);
        make().start();
        QVERIFY(reaches(RedriveRunner::State::Paused));
        m_runner->resume();
        QVERIFY(reaches(RedriveRunner::State::Finished));
        QCOMPARE(m_runner->overtaken(), 1);
        mark(*m_journal, true);
        QTRY_COMPARE(m_runner->overtaken(), 0);
    }

    void anUnknownOutcomeMayHaveOvertakenARefusal()
    {
        m_broker->pushes.always([this](const PushItem &item) -> Result<PushReceipt> {
            const int number = item.payload.toInt();
            if (number < messages - 2)
                return m_broker->store(item);
            const bool isLast = number == messages - 1;
            return fail({.kind = isLast ? ErrorKind::Malformed : ErrorKind::Rejected, .mayHaveHappened = isLast});
        });
        make();
        QVERIFY(runs());
        QCOMPARE(count(RowState::Unknown), 1);
        QCOMPARE(m_runner->overtaken(), 1);
    }

    void aLinkLostAtTheLastMessageLeavesTheRunOpen()
    {
        loseResponse(messages - 1, false);
        make().start();
        QVERIFY(reaches(RedriveRunner::State::Paused));
        QCOMPARE(m_runner->haltReason(), HaltReason::Network);
        mark(*m_journal, false);
        m_runner->resume();
        QVERIFY(reaches(RedriveRunner::State::Finished));
        QCOMPARE(stored().size(), messages);
    }

    void finishedRunOffersAnUnsentMessageForRetry()
    {
        loseResponse(messages - 1, false, ErrorKind::Malformed);
        make();
        QVERIFY(runs());
        Journal other(m_file);
        mark(other, false);
        QTRY_COMPARE(m_runner->planFor({RowState::Failed}).letters.size(), 1U);
        QCOMPARE(stored().size(), messages - 1);
    }

    void reportsExactlyWhatWasOvertaken_data()
    {
        QTest::addColumn<quint32>("seed");
        for (quint32 seed = 1; seed <= 12; ++seed)
            QTest::addRow("%u", seed) << seed;
    }
    void reportsExactlyWhatWasOvertaken()
    {
        QFETCH(const quint32, seed);
        QRandomGenerator random(seed);
        m_plan.pace.stopPartition = seed % 4 == 0;
        m_broker->pushes.always([&](const PushItem &item) -> Result<PushReceipt> {
            if (random.bounded(12) == 0)
                return fail({.kind = ErrorKind::Unavailable});
            return m_broker->store(item);
        });
        make();
        QVERIFY(runs());
        QCOMPARE(stored().size(), messages);
        int newest = 0;
        int late = 0;
        for (const int number : stored()) {
            late += number < newest ? 1 : 0;
            newest = std::max(newest, number);
        }
        QCOMPARE(m_runner->overtaken(), late);
        QVERIFY(late == 0 || !m_plan.pace.stopPartition);
        QVERIFY(m_sumsUp);
    }
};

QTEST_GUILESS_MAIN(BatchSenderTest)
#include "tst_batchsender.moc"
