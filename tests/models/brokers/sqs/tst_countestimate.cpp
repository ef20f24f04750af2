// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/progress/countestimate.h"

#include <QRandomGenerator>
#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

class CountEstimateTest : public QObject
{
    Q_OBJECT

    using Status = ConsumerProgress::Status;
    using enum ConsumerProgress::Status;
    static constexpr EpochMs sentAt = 1'000'000'000;
    static constexpr int never = -1;

    struct Counts
    {
        qint64 ready = 0;
        qint64 inFlight = 0;
        qint64 delayed = 0;
        qint64 retrying = 0;
    };

    //! Ten copies are sent at second 0 to a queue with 3 receives of 30 seconds.
    struct Trial
    {
        std::function<Counts(int second)> counts;
        int lateBy = 0;
        DestinationCopies copies = {.queue = u"orders"_s, .count = 10, .firstSentAt = sentAt, .lastSentAt = sentAt};
        CountSample settings = {
            .destination = {.name = u"orders"_s, .retentionSeconds = 345'600, .timeToDlqMs = 90'000}, .lagMs = 90'000};
        ProgressHistory history = {};

        [[nodiscard]] CountSample sample(int second) const
        {
            const Counts shown = counts(second - lateBy);
            CountSample made = settings;
            made.destination.pending = shown.ready + shown.inFlight + shown.delayed;
            made.destination.inFlight = shown.inFlight;
            made.destination.delayed = shown.delayed;
            made.retryQueues = {{.name = u"delay"_s, .pending = shown.retrying, .delayed = shown.retrying}};
            return made;
        }
        ConsumerProgress at(int second)
        {
            if (history.baseline.isEmpty())
                history.baseline = CountEstimate::baseline(sample(-1));
            return CountEstimate(copies, sample(second), history, sentAt + second * EpochMs(1000)).judge();
        }
        int first(Status status)
        {
            for (int second = 0; second < 3000; second += 5) {
                if (at(second).status == status)
                    return second;
            }
            return never;
        }
        [[nodiscard]] ProgressForecast forecast() const { return CountEstimate::forecast(copies, sample(-1)); }
    };

    static qint64 during(int second, int begin, int end = 1'000'000) { return second >= begin && second < end ? 1 : 0; }

private Q_SLOTS:
    void anEmptyQueuePassesAfterTheLagAndASecondSample()
    {
        Trial trial{[](int) { return Counts(); }};
        QCOMPARE(trial.at(1).until, std::optional(sentAt + 92'000));
        QCOMPARE(trial.first(Passed), 95);
        QVERIFY(trial.at(100).isEstimated);
    }

    //! Late counts first show the ten originals coming and going.
    void waitingCopiesNeverPass()
    {
        for (const int lateBy : {0, 15, 60, 90}) {
            Trial trial{[](int s) { return Counts{.ready = 10 * (during(s, -12, -2) + during(s, 0))}; }, lateBy};
            QCOMPARE(trial.first(Passed), never);
            QCOMPARE(trial.at(3000).status, NoConsumer);
        }
    }

    void singleWrongZerosDoNotPass()
    {
        Trial trial{[](int s) { return Counts{.ready = s < 0 || s % 50 == 0 ? 0 : 10}; }};
        QCOMPARE(trial.first(Passed), never);
    }

    void copiesThatAppearLaterWithdrawTheEstimate()
    {
        Trial trial{[](int s) { return Counts{.ready = 10 * during(s, 0, 100)}; }, 150};
        QCOMPARE(trial.first(Passed), 95);
        QCOMPARE(trial.at(160).status, Backlog);
        QCOMPARE(trial.at(190).status, NoConsumer);
        QCOMPARE(trial.at(260).status, InFlight);
        QCOMPARE(trial.at(265).status, Passed);
    }

    void newerTrafficDoesNot()
    {
        for (const Counts newer : {Counts{.ready = 3}, Counts{.ready = 500}, Counts{.ready = 10, .inFlight = 2}}) {
            Trial trial{[newer](int s) { return s < 100 ? Counts() : newer; }};
            QCOMPARE(trial.first(Passed), 95);
            for (const int second : {110, 200, 500'000})
                QCOMPARE(trial.at(second).status, Passed);
        }
    }

    void copiesThatCanHaveExpiredAreNotConsumed()
    {
        for (const int lateBy : {0, 15, 60}) {
            for (const Counts left : {Counts{.ready = 10}, Counts{.inFlight = 1}}) {
                Trial trial{[left](int s) { return during(s, 0, 60) ? left : Counts(); }, lateBy};
                trial.settings.destination.retentionSeconds = 60;
                QCOMPARE(trial.first(Passed), never);
                QCOMPARE(trial.at(3000).status, NotConsumed);
            }
        }
        Trial checkedLate{[](int) { return Counts(); }};
        QCOMPARE(checkedLate.at(400'000).status, NotConsumed);
    }

    void aShortRetentionPassesOnlyIfTheQueueIsOftenEmpty()
    {
        Trial trial{[](int s) { return Counts{.inFlight = during(s, 0, 10)}; }, 30};
        trial.settings.destination.retentionSeconds = 60;
        QCOMPARE(trial.forecast().outcome.status, Passed);
        QCOMPARE(trial.first(Passed), 95);
        trial.counts = [](int) { return Counts{.inFlight = 4}; };
        QCOMPARE(trial.forecast().outcome.status, NotConsumed);
    }

    void aLongVisibilityTimeoutIsAwaitedAsForecast()
    {
        Trial busy{[](int) { return Counts{.inFlight = 1}; }};
        busy.settings.destination.timeToDlqMs = 1'800'000;
        Trial sometimesEmpty = busy;
        Trial withRetryTime = busy;
        QCOMPARE(busy.forecast().durationMs, 1'890'000);
        QVERIFY(busy.forecast().assumption.contains(u"30 min") && busy.forecast().advice.contains(u"retry time"));
        QCOMPARE(Trial(busy).at(90).until, std::optional(sentAt + 1'890'000));
        QCOMPARE(busy.first(Passed), 1890);

        sometimesEmpty.counts = [](int s) { return Counts{.inFlight = s % 20 == 0 ? 0 : 1}; };
        QCOMPARE(sometimesEmpty.first(Passed), 120);

        withRetryTime.copies.retryTimeMs = 20'000;
        QCOMPARE(withRetryTime.forecast().durationMs, 110'000);
        QCOMPARE(withRetryTime.first(Passed), 110);
    }

    void aBackOffIsAwaitedWhileTheDepthStaysUp()
    {
        for (const int live : {0, 1, 20}) {
            Trial trial{[live](int s) { return Counts{.inFlight = live + during(s, 0, 600)}; }, 60};
            const int passed = trial.first(Passed);
            QVERIFY2(passed >= 660 && passed <= 665, qPrintable(QString::number(passed)));
        }
    }

    void moreTrafficDelaysAPassByFifteenMinutesAtMost()
    {
        Trial slightly{[](int s) { return Counts{.inFlight = s < 0 ? 3 : 4 + s % 2}; }};
        QCOMPARE(slightly.first(Passed), 180 + 900);
        Trial much{[](int s) { return Counts{.inFlight = s < 0 ? 3 : 40}; }};
        QCOMPARE(much.first(Passed), 180);
    }

    void aConsumerThatHangsOrStopsDoesNotPass()
    {
        Trial holds{[](int s) { return Counts{.inFlight = during(s, 0)}; }};
        Trial hangs{[](int s) { return Counts{.ready = 1 + s, .inFlight = 1}; }};
        Trial stops{[](int s) { return s < 150 ? Counts{.inFlight = 20} : Counts{.ready = 20}; }};
        for (Trial *trial : {&holds, &hangs, &stops})
            QCOMPARE(trial->first(Passed), never);
    }

    void aBacklogComesFirst()
    {
        Trial standing{[](int) { return Counts{.ready = 20, .inFlight = 10}; }};
        QCOMPARE(standing.first(Passed), 90 + 180 + 90);
        Trial shrinking{[](int s) { return Counts{.ready = 500 - s, .inFlight = 1}; }};
        QCOMPARE(shrinking.at(100).status, Backlog);
        QCOMPARE(shrinking.at(110).until, std::optional(sentAt + 500'000));
    }

    void otherGroupsDoNotClearABlockedFifoGroup()
    {
        Trial trial{[](int s) { return Counts{.ready = 30 * during(s, 0, 2000), .inFlight = 5 + s % 2 * 4}; }};
        trial.settings.destination.fifo = true;
        QVERIFY(trial.first(Passed) > 2000);
    }

    void aDeliveryDelayIsAdded()
    {
        Trial trial{[](int) { return Counts{.inFlight = 1, .delayed = 300}; }};
        trial.settings.delayMs = 300'000;
        QCOMPARE(trial.forecast().durationMs, 480'000);
        QCOMPARE(trial.first(Passed), 480);
    }

    void onlyNewMessagesInARetryQueueAreAwaited()
    {
        Trial unrelated{[](int) { return Counts{.retrying = 3}; }};
        QCOMPARE(unrelated.first(Passed), 95);
        Trial replaced{[](int s) { return Counts{.retrying = during(s, -9, 40) + during(s, 5, 600)}; }};
        QCOMPARE(replaced.first(Passed), 605);
        Trial growing{[](int s) { return Counts{.retrying = 1 + s}; }};
        growing.copies.retryTimeMs = 200'000;
        QCOMPARE(growing.first(Passed), 290);
    }

    void aQueueWithoutCountsCannotTell()
    {
        ProgressHistory history;
        QCOMPARE(CountEstimate({}, {}, history, sentAt).judge().status, NoCounts);
        QCOMPARE(CountEstimate::forecast({}, {}).outcome.status, NoCounts);
    }

    //! The consumer starts at some time, and the copies fail every receive. The lag changes with each sample.
    void noPassPrecedesAFailureWithinTheRetryTime()
    {
        QRandomGenerator random(69);
        for (int round = 0; round < 100; ++round) {
            const int startsAt = random.bounded(300);
            const int traffic = random.bounded(1, 20);
            Trial trial{[&](int now) {
                const int s = now - random.bounded(90);
                return Counts{.ready = 10 * during(s, 0, startsAt),
                              .inFlight = 10 * during(s, startsAt, startsAt + 90)
                                  + random.bounded(traffic) * during(s, startsAt)};
            }};
            const int passed = trial.first(Passed);
            QVERIFY2(passed >= startsAt + 90, qPrintable(u"round %1: %2"_s.arg(round).arg(passed)));
        }
    }
};

QTEST_GUILESS_MAIN(CountEstimateTest)
#include "tst_countestimate.moc"
