// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "verification/consumerprogress.h"

#include <QRandomGenerator>
#include <QTest>

using namespace dlo;
using namespace dlo::consumerprogress;
using namespace Qt::StringLiterals;

class ConsumerProgressTest : public QObject
{
    Q_OBJECT

    using Reason = Verification::Reason;
    static constexpr EpochMs sentAt = 1'000'000;
    static inline const Capabilities rabbit{.depthLagSeconds = 15, .statisticsSeconds = 6};
    static inline const Capabilities sqs{.depthLagSeconds = 90};

    static DestinationCopies oneCopy()
    {
        return {.queue = u"orders"_s,
                .count = 1,
                .lastSentAt = sentAt,
                .groups = {u"billing"_s},
                .partitions = {u"a"_s},
                .failedHere = true};
    }
    static Queue rabbitQueue(qint64 total, qint64 unacknowledged, qint64 acknowledged)
    {
        return {.name = u"orders"_s,
                .pending = total,
                .inFlight = unacknowledged,
                .consumers = 1,
                .acknowledged = acknowledged};
    }
    //! The first second at which the consumers count as past the copy, or -1.
    static int passesAt(const Capabilities &can, const std::function<Sample(int)> &sampleAt)
    {
        History history;
        for (int second = 0; second < 1000; second += 2) {
            Sample sample = sampleAt(second);
            sample.at = sentAt + second * EpochMs(1000);
            if (byCounts(oneCopy(), can, sample, history).reason == Reason::None)
                return second;
        }
        return -1;
    }

private Q_SLOTS:
    //! The statistics are up to five seconds old, and the rates change.
    void anEstimateIsNeverEarly()
    {
        QRandomGenerator random(54);
        for (int round = 0; round < 200; ++round) {
            const int backlog = random.bounded(1, 3000);
            std::vector<Queue> states;
            int consumedAt = -1;
            for (int second = 0, depth = backlog, consumed = 0; second < 1000; ++second) {
                states.push_back(rabbitQueue(depth, std::min(depth, 4), consumed));
                const int taken = std::min(depth, random.bounded(100));
                consumed += taken;
                depth += random.bounded(1, 100) - taken;
                consumedAt = consumedAt < 0 && consumed >= backlog ? second + 1 : consumedAt;
            }
            const int passed = passesAt(rabbit, [&](int second) {
                Queue queue = states.at(size_t(std::max(0, second - second % 5)));
                queue.acknowledged = states.at(size_t(std::max(0, second - (second + round) % 5))).acknowledged;
                return Sample{queue};
            });
            QVERIFY2(passed >= consumedAt && passed < consumedAt * 2 + 160,
                     qPrintable(u"%1 %2"_s.arg(passed).arg(consumedAt)));
        }
    }

    void anEmptyQueueCountsOnceTheStatisticsAreNewerThanTheCopy()
    {
        QCOMPARE(passesAt(rabbit, [](int) { return Sample{rabbitQueue(0, 0, 0)}; }), 6);
    }

    void aCopyThatIsNeverAcknowledgedHasNotPassed()
    {
        QCOMPARE(passesAt(rabbit, [](int) { return Sample{rabbitQueue(1, 1, 500)}; }), -1);
        QCOMPARE(passesAt(rabbit, [](int second) { return Sample{rabbitQueue(1 + second, 1, 500)}; }), -1);
    }

    void aCopyMayBeTimingOutWhileOthersPassIt()
    {
        const auto heldUntil = [](int end) {
            return passesAt(rabbit, [end](int second) {
                return Sample{rabbitQueue(2, second < end ? 1 : 0, second * qint64(10))};
            });
        };
        QCOMPARE(heldUntil(90), 90);
        QVERIFY2(heldUntil(1000) > 120 && heldUntil(1000) < 140, qPrintable(QString::number(heldUntil(1000))));
    }

    void aShrinkingBacklogHasAnExpectedEnd()
    {
        History history;
        std::ignore
            = byCounts(oneCopy(), rabbit, {.destination = rabbitQueue(100, 1, 0), .at = sentAt + 10'000}, history);
        const Sample later{.destination = rabbitQueue(100, 1, 10), .at = sentAt + 20'000};
        QCOMPARE(byCounts(oneCopy(), rabbit, later, history).until, std::optional(sentAt + 110'000));
    }

    void aDelayedRetryMustEnd()
    {
        const int passed = passesAt(rabbit, [](int second) {
            Queue queue = rabbitQueue(3, 0, second * qint64(50));
            queue.delayed = second < 210 ? 1 : 0;
            return Sample{queue};
        });
        QVERIFY2(passed > 210 && passed < 230, qPrintable(QString::number(passed)));
    }

    void aBusyRetryQueueAddsItsRounds()
    {
        const Queue retry{.name = u"wait"_s, .pending = 5, .retryDelayMs = 30'000};
        const int passed
            = passesAt(rabbit, [&](int second) { return Sample{rabbitQueue(3, 0, second * qint64(50)), {retry}}; });
        QVERIFY2(passed > 90 && passed < 110, qPrintable(QString::number(passed)));
    }

    void sqsWaitsForEveryReceiveOfAFailingCopy()
    {
        const auto with = [](qint64 visible, qint64 inFlight) {
            return Sample{{.name = u"orders"_s,
                           .pending = visible,
                           .inFlight = inFlight,
                           .notPending = inFlight,
                           .timeToDlqMs = 150'000}};
        };
        QCOMPARE(passesAt(sqs, [&](int) { return with(0, 10); }), 150);
        QCOMPARE(passesAt(sqs, [&](int) { return with(5, 10); }), 76 + 150);
        QCOMPARE(passesAt(sqs, [&](int) { return with(0, 1); }), -1);
        QCOMPARE(passesAt(sqs, [&](int second) { return with(1 + second, 1); }), -1);
        QCOMPARE(passesAt(sqs, [&](int second) { return second < 30 ? with(0, 1) : with(second, 0); }), -1);
    }

    void aQueueWithoutCountsCannotTell()
    {
        History history;
        const Sample sample{.destination = {.name = u"orders"_s, .pending = 0, .consumers = 1}, .at = sentAt + 60'000};
        QCOMPARE(byCounts(oneCopy(), rabbit, sample, history).reason, Reason::NoCounts);
    }

    void offsetsCountUpToTheLastCopy()
    {
        DestinationCopies copies = oneCopy();
        for (const QString &id : {u"orders@0:9"_s, u"orders@2:4"_s, u"orders@0:7"_s})
            copies.add({.messageId = id}, sentAt);
        ConsumerGroup group{.name = u"billing"_s, .members = 1, .lag = 5000, .committed = {{0, 8}, {2, 4}}};
        QCOMPARE(byOffsets(copies, group).ahead, std::optional<qint64>(3));
        group.committed = {{0, 10}, {2, 5}};
        QCOMPARE(byOffsets(copies, group).reason, Reason::None);
    }

    void onlyThePartitionsOfTheCopiesCount()
    {
        History history;
        const auto after = [&](qint64 consumed) {
            const std::vector<PartitionLag> lags{{u"a"_s, 5, 0, consumed}, {u"stuck"_s, 9, 3'600'000, 0}};
            return byPartitions(oneCopy(), u"billing"_s, lags, sentAt + 10'000, history);
        };
        QCOMPARE(after(100).ahead, std::optional<qint64>(5));
        QCOMPARE(after(104).ahead, std::optional<qint64>(1));
        QCOMPARE(after(105).reason, Reason::None);
        QCOMPARE(byPartitions(oneCopy(), u"billing"_s, {}, sentAt, history).reason, Reason::Backlog); // never read
    }
};

QTEST_GUILESS_MAIN(ConsumerProgressTest)
#include "tst_consumerprogress.moc"
