// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journalpeek.h"
#include "runnerfixture.h"

#include <QRandomGenerator>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;

//! Atomic replays are journalled in batches, but each partition still has only one in flight.
class ReplaysAheadTest : public QObject, protected test::redrive::RunnerFixture
{
    Q_OBJECT
    static constexpr int lanes = 3;
    static constexpr int messages = 150;

    QMap<QString, QList<int>> m_moved; //!< by partition

    Result<ReplayReceipt> move(const DeadLetter &letter, const std::optional<Destination> &to)
    {
        m_moved[letter.address.partitionId] += letter.payload.bytes().toInt();
        return m_broker->putBack(letter, to);
    }
    [[nodiscard]] int entries(QLatin1StringView step) const
    {
        return test::peek(m_file, u"SELECT count(*) FROM entries WHERE step='%1'"_s.arg(step)).value(0).toInt();
    }
    void startHeld()
    {
        m_broker->replays.hold();
        makeManual().start();
        QTRY_COMPARE(m_broker->replays.waiting(), lanes);
        QTRY_COMPARE(entries("sending"_L1), lanes * 16);
        QCOMPARE(m_broker->replays.count(), lanes);
    }
    void finishesInOrder()
    {
        QVERIFY(reaches(RedriveRunner::State::Finished));
        QCOMPARE(count(RowState::Done), messages);
        QCOMPARE(m_moved.size(), lanes);
        for (const QList<int> &numbers : std::as_const(m_moved)) {
            QCOMPARE(numbers.size(), messages / lanes);
            QVERIFY(std::ranges::is_sorted(numbers));
        }
        QVERIFY(m_sumsUp);
    }

private Q_SLOTS:
    void init()
    {
        setUp(0);
        m_moved.clear();
        std::vector<DeadLetter> letters;
        letters.reserve(messages);
        for (int number = 0; number < messages; ++number) {
            DeadLetter &letter = letters.emplace_back(test::sampleLetter(number + 1));
            letter.payload = Slice::of(QByteArray::number(number));
            letter.address.partition = letter.address.partitionId = u"p%1"_s.arg(number * lanes / messages);
        }
        m_broker->setLetters(letters);
        BrokerInfo info = m_broker->info();
        info.capabilities.replay = ReplayKind::AtomicMove;
        m_broker->setInfo(info);
        m_broker->replays.always(std::bind_front(&ReplaysAheadTest::move, this));
        m_plan = {.action = RedriveAction::Replay, .letters = letters, .pace = {.keepOrder = true, .attempts = 100}};
        m_plan.pace.isAutomatic = true;
    }
    void cleanup() { tearDown(); }

    void eachPartitionHasOneInFlight()
    {
        startHeld();
        while (m_broker->replays.count() < messages) {
            QVERIFY(m_broker->replays.release());
            QTRY_VERIFY(m_broker->replays.waiting() > 0);
            QCOMPARE_LE(m_broker->replays.waiting(), lanes);
        }
        m_broker->openAll();
        finishesInOrder();
    }

    void aFixedConcurrencyJournalsNothingAhead()
    {
        m_plan.pace.isAutomatic = false;
        m_broker->replays.hold();
        make().start();
        QTRY_COMPARE(m_broker->replays.waiting(), lanes);
        QCOMPARE(entries("sending"_L1), lanes);
        m_broker->openAll();
        finishesInOrder();
    }

    void aPauseLeavesNothingInDoubt()
    {
        startHeld();
        m_runner->pause();
        m_broker->openAll();
        QVERIFY(reaches(RedriveRunner::State::Paused));
        QCOMPARE(count(RowState::Done), lanes);
        QCOMPARE(count(RowState::NotStarted), messages - lanes);
        QVERIFY(test::await(m_journal->unfinished())->empty());
        m_runner->resume();
        finishesInOrder();
    }

    void anOldIntentIsJournalledAgain()
    {
        startHeld();
        m_clock->sleep(1min);
        m_broker->openAll();
        finishesInOrder();
        QCOMPARE(entries("failed"_L1), lanes * 15);
    }

    void nothingOvertakesARefusedReplay()
    {
        m_broker->replays.always([this, random = QRandomGenerator(7)](const DeadLetter &letter,
                                                                      const std::optional<Destination> &to) mutable {
            return random.bounded(12) == 0 ? fail({.kind = ErrorKind::Unavailable}) : move(letter, to);
        });
        make().start();
        finishesInOrder();
    }
};

QTEST_GUILESS_MAIN(ReplaysAheadTest)
#include "tst_replaysahead.moc"
