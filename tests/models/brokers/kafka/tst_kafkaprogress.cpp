// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkaclient.h"
#include "brokers/progress/failurefinder.h"
#include "brokers/progress/progressreader.h"
#include "base/core/errorcode.h"
#include "journal/journal.h"
#include "journal/marks/journalmarks.h"
#include "support/await.h"
#include "support/faketransport.h"
#include "support/seed.h"

#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::kafka;
using namespace dlo::test;

//! The progress of consumer groups on a cluster in memory, with an injected clock.
class KafkaProgressTest : public QObject
{
    Q_OBJECT

    using Status = ConsumerProgress::Status;
    static constexpr EpochMs sentAt = 1'000'000;
    static constexpr int day = 86'400;
    const QString m_orders = u"orders"_s;
    QTemporaryDir m_dir;
    Journal m_journal{m_dir.filePath(u"journal.db"_s)};
    std::shared_ptr<FakeTransport> m_cluster;
    std::unique_ptr<KafkaClient> m_client;
    DestinationCopies m_copies;
    ProgressHistory m_history;

    GroupInfo &billing() { return m_cluster->state().groups.front(); }
    void commit(qint64 offset) { billing().offsets.front().committed = offset; }
    void addGroup(const QString &name, std::optional<qint64> committed)
    {
        m_cluster->state().groups.push_back({.name = name, .members = 1, .offsets = {{m_orders, 0, committed, true}}});
    }
    void addTraffic(int count)
    {
        for (int i = 0; i < count; ++i)
            m_cluster->append(m_orders, {});
    }
    //! To the offsets 10, 11 and 12.
    void sendCopies()
    {
        QVERIFY(await(m_client->groups()));
        m_history.baseline = QCoro::waitFor(m_client->progressReader()->baseline(m_copies, sentAt));
        addTraffic(3);
        for (const int offset : {11, 12, 10})
            m_copies.add({.startedAt = sentAt, .completedAt = sentAt, .messageId = u"orders@0:%1"_s.arg(offset)});
    }
    Result<ConsumerProgress> check(int second)
    {
        const auto reader = m_client->progressReader();
        return await(reader->read({})).and_then([&] {
            return await(reader->progressOf(&m_copies, &m_history, sentAt + second * EpochMs(1000)));
        });
    }
    ConsumerProgress at(int second) { return check(second).value(); }
    static bool isEstimate(const ConsumerProgress &progress)
    {
        return progress.status == Status::Passed && progress.isEstimated;
    }
    static bool isObserved(const ConsumerProgress &progress)
    {
        return progress.status == Status::Passed && !progress.isEstimated;
    }

private Q_SLOTS:
    void init()
    {
        m_cluster = std::make_shared<FakeTransport>();
        m_cluster->addTopic(m_orders, 2);
        const BrokerEndpoint endpoint{.kind = u"kafka"_s, .marks = handledMarks(m_journal, u"kafka"_s)};
        m_client = std::make_unique<KafkaClient>(endpoint, m_cluster);
        QVERIFY(await(m_client->probe()));
        m_copies = {.queue = m_orders, .groups = {u"billing"_s}, .failedHere = true};
        m_history = {};
        addTraffic(10);
        addGroup(u"billing"_s, 10);
    }
    void cleanup() { m_client.reset(); }

    void aCommitIsAnEstimateAfterTheGracePeriod()
    {
        sendCopies();
        commit(13);
        QCOMPARE(at(5).until, std::optional(sentAt + 55'000));
        QCOMPARE(at(54).status, Status::InFlight);
        QVERIFY(isEstimate(at(55)));
        addTraffic(1);
        QVERIFY(isEstimate(at(60)));
        commit(14);
        QVERIFY(isObserved(at(65)));
    }

    //! The consumer commits what it has fetched every five seconds. With a worker pool, it goes on fetching.
    void noSlowFailureIsMissed()
    {
        QRandomGenerator random(seed());
        for (int round = 0; round < 12; ++round) {
            init();
            sendCopies();
            const bool hasPool = round % 2 == 0;
            const int rate = round % 3;
            const int fetchedAt = random.bounded(30);
            const int failsAt = fetchedAt + random.bounded(20, !hasPool && rate > 0 ? 280 : 50);
            int second = 0;
            for (qint64 fetched = 10; second < 400; ++second) {
                addTraffic(rate);
                if (second == fetchedAt || second > (hasPool ? fetchedAt : failsAt))
                    fetched = m_cluster->topic(m_orders).partitions.front().end;
                if (second % 5 == 0)
                    commit(fetched);
                if (second % 3 == 0 && at(second).status == Status::Passed)
                    break;
            }
            QCOMPARE_GT(second, failsAt);
            QCOMPARE_LE(second, std::max(failsAt + 8, fetchedAt + 60));
        }
    }

    void transactionMarkersAreNoBacklog()
    {
        sendCopies();
        m_cluster->skip(m_orders, 0, 3);
        commit(13);
        QCOMPARE(at(0).status, Status::InFlight);
        QVERIFY(isEstimate(at(50)));
    }

    void theRetryTimeReplacesTheGracePeriod()
    {
        sendCopies();
        commit(13);
        m_copies.retryTimeMs = 0;
        QVERIFY(isEstimate(at(0)));
        m_copies.retryTimeMs.reset();
        QVERIFY(isEstimate(at(1)));
        m_copies.retryTimeMs = 600'000;
        QCOMPARE(at(599).status, Status::InFlight);
        QVERIFY(isEstimate(at(600)));
    }

    void theGracePeriodCoversTheShownRetryTime()
    {
        sendCopies();
        commit(13);
        m_copies.shownRetryTime.add({.failedAt = day + 100'000, .enqueuedAt = day});
        QCOMPARE(at(0).status, Status::InFlight);
        QCOMPARE(at(114).status, Status::InFlight);
        QVERIFY(isEstimate(at(115)));
    }

    void aLateFirstCheckDoesNotWait()
    {
        sendCopies();
        commit(13);
        m_cluster->expireBefore(m_orders, 0, 13);
        m_history = {};
        QVERIFY(isEstimate(at(day)));
    }

    void aStoppedGroupMayHaveJustBeenStarted()
    {
        billing().members = 0;
        sendCopies();
        QCOMPARE(at(1).status, Status::NoConsumer);
        billing().members = 1;
        commit(13);
        QCOMPARE(at(day).status, Status::InFlight);
        QVERIFY(isEstimate(at(day + 50)));
    }

    void aRewindWithdrawsAnEstimate()
    {
        sendCopies();
        commit(13);
        QVERIFY(isEstimate(at(day)));
        commit(11);
        QCOMPARE(at(day + 1).status, Status::Backlog);
    }

    void everyFailedGroupAndPartitionCounts()
    {
        addGroup(u"audit"_s, 8);
        addGroup(u"unrelated"_s, 0);
        m_copies.groups.insert(u"audit"_s);
        sendCopies();
        addTraffic(100);
        m_cluster->append(m_orders, {.partition = 1});
        m_copies.add({.messageId = u"orders@1:0"_s});
        commit(113);
        const ConsumerProgress progress = at(day);
        QCOMPARE(progress.group, u"audit"_s);
        QCOMPARE(progress.ahead, std::optional<qint64>(6));
    }

    void aGroupThatCannotBeReadIsNotLeftOut()
    {
        m_copies.groups = {QString()};
        addGroup(u"audit"_s, 13);
        sendCopies();
        billing() = {.name = u"billing"_s, .error = Error{.kind = ErrorKind::Unavailable}};
        QVERIFY(!check(day));
    }

    void removedCopiesAreNotConsumed_data()
    {
        QTest::addColumn<bool>("isCompacted");
        QTest::addColumn<bool>("isStopped");
        QTest::newRow("retention, slow group") << false << false;
        QTest::newRow("retention, stopped group") << false << true;
        QTest::newRow("compaction, slow group") << true << false;
        QTest::newRow("compaction, stopped group") << true << true;
    }
    void removedCopiesAreNotConsumed()
    {
        QFETCH(const bool, isCompacted);
        QFETCH(const bool, isStopped);
        billing().members = isStopped ? 0 : 1;
        sendCopies();
        if (isCompacted) {
            m_cluster->topic(m_orders).config[u"cleanup.policy"_s] = u"compact"_s;
            m_cluster->remove(m_orders, 0, 11);
        } else {
            m_cluster->expireBefore(m_orders, 0, 11);
        }
        if (!isStopped)
            QCOMPARE(at(30).status, Status::NotConsumed);
        billing().members = 1;
        commit(13);
        QCOMPARE(at(day).status, Status::NotConsumed);
    }

    void copiesMayBeRemovedOnceTheyAreConsumed()
    {
        m_cluster->topic(m_orders).config[u"cleanup.policy"_s] = u"compact,delete"_s;
        billing().members = 0;
        sendCopies();
        commit(13);
        QCOMPARE(at(0).status, Status::InFlight);
        m_cluster->expireBefore(m_orders, 0, 13);
        QVERIFY(isEstimate(at(50)));
    }

    void aRecreatedTopicHasLostTheCopies()
    {
        sendCopies();
        m_cluster->addTopic(m_orders);
        commit(0);
        QCOMPARE(at(1).status, Status::NotConsumed);
    }

    void aResetSkipsTheCopiesUntilItIsUndone()
    {
        sendCopies();
        billing().members = 0;
        billing().offsets = {{m_orders, 0, 13, false}};
        QCOMPARE(at(1).status, Status::NotConsumed);
        billing().members = 1;
        billing().offsets = {{m_orders, 0, 14, true}};
        QCOMPARE(at(100).status, Status::NotConsumed);
        commit(10);
        QCOMPARE(at(101).status, Status::Backlog);
        commit(13);
        QCOMPARE(at(102).status, Status::InFlight);
    }

    void aGroupWithoutOffsetsMayStartAtTheEnd()
    {
        m_cluster->state().groups.clear();
        sendCopies();
        QCOMPARE(at(1).status, Status::NoGroup);
        addGroup(u"billing"_s, std::nullopt);
        QCOMPARE(at(2).status, Status::Backlog);
        const ProgressHistory before = m_history;
        const auto after = [&](qint64 offset, bool hasLeaderEpoch) {
            m_history = before;
            billing().offsets = {{m_orders, 0, offset, hasLeaderEpoch}};
            return at(day).status;
        };
        QCOMPARE(after(13, false), Status::NotConsumed);
        QCOMPARE(after(14, true), Status::NotConsumed);
        QCOMPARE(after(13, true), Status::InFlight);
    }

    void aRunningGroupNeedsNoEarlierOffsetAndANewOneIsIgnored()
    {
        m_copies.groups = {QString()};
        billing().offsets.front().committed.reset();
        sendCopies();
        addGroup(u"newcomer"_s, std::nullopt);
        commit(13);
        QVERIFY(isEstimate(at(day)));
    }

    void withoutOffsetsTheLastRecordMustBePassed()
    {
        sendCopies();
        m_copies.hasOffsets = false;
        m_cluster->skip(m_orders, 0);
        QCOMPARE(at(0).ahead, std::optional<qint64>(3));
        addTraffic(50);
        commit(13);
        QCOMPARE(at(1).status, Status::InFlight);
        commit(20);
        QVERIFY(isEstimate(at(51)));
    }

    void withoutOffsetsALagOfZeroProvesNothing()
    {
        sendCopies();
        m_copies.hasOffsets = false;
        m_cluster->expireBefore(m_orders, 0, 13);
        QCOMPARE(await(m_client->groups()).value().front().lag, std::optional<qint64>(0));
        QCOMPARE(at(day).status, Status::NotConsumed);
    }

    void theForecastStatesTheGracePeriod()
    {
        const auto reader = m_client->progressReader();
        QVERIFY(await(reader->read({})));
        const ProgressForecast healthy = await(reader->forecast(&m_copies)).value();
        QCOMPARE(healthy.outcome.status, Status::Passed);
        QCOMPARE_LT(healthy.durationMs, 60'000);
        QVERIFY(healthy.assumption.contains(u"50 s"));
        billing().members.reset(); // as with the new consumer protocol
        billing().state = u"Empty"_s;
        QVERIFY(await(reader->read({})));
        QCOMPARE(await(reader->forecast(&m_copies)).value().outcome.status, Status::NoConsumer);
    }

    void aSearchWaitsLongerForATransactionThanAList()
    {
        auto &stable = m_cluster->topic(m_orders).partitions.front().lastStable;
        stable = 7;
        m_cluster->intercept = [&](FakeTransport::Call call, const QString &) {
            if (call == FakeTransport::Call::Offsets) { // a transaction is always open
                addTraffic(1);
                ++*stable;
            }
            return std::optional<Error>();
        };
        TransactionWait &wait = m_client->connection()->transactions;
        wait.listLimit = {};
        const auto finder = m_client->failureFinder();
        int seen = 0;
        const auto count = [&seen](const DeadLetter &) { ++seen; };
        QVERIFY(await(finder->completeRead(m_orders, {}, count, fail({.code = ErrorCode::NotSeen}))));
        QCOMPARE_GE(seen, 10);

        wait.verificationLimit = {};
        QVERIFY(await(finder->read(m_orders, {}, count)).error_or(Error()).code == ErrorCode::NotSeen);
        QVERIFY(await(finder->read(m_orders, {FailureFinder::Place::Candidate}, count)));
    }
};

QTEST_GUILESS_MAIN(KafkaProgressTest)
#include "tst_kafkaprogress.moc"
