// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/delayqueues.h"
#include "brokers/rabbitmq/progressforecast.h"
#include "brokers/rabbitmq/progressrule.h"

#include <QRandomGenerator>
#include <QTest>

#include <deque>

using namespace dlo;
using namespace dlo::rabbitmq;
using namespace Qt::StringLiterals;

namespace {

/*! A queue and a delay queue, in steps of a second. One copy is sent at second 0. As on a default server, the counters
    and a quorum queue's depth are each reported every five seconds. */
class SimulatedRabbit
{
public:
    using Status = ConsumerProgress::Status;
    enum class Fate : std::uint8_t
    {
        Acknowledged,
        Rejected,
        Requeued
    };
    static constexpr int never = 1'000'000;

    explicit SimulatedRabbit(quint32 seed)
        : m_random(seed)
        , m_counterPhase(int(seed % 5))
        , m_depthPhase(int(seed / 5 % 5))
    {
        settings.type = seed / 25 % 2 == 0 ? QueueType::Classic : QueueType::Quorum;
    }

    DestinationCopies copies{.queue = u"orders"_s, .count = 1, .lastSentAt = timeOf(0), .wasMovedByPolicy = true};
    ProgressSample settings{.hasConsumer = true};
    std::optional<DelayQueueSample> delayQueue;
    MessageCounters counters;
    bool hasCollector = true;
    bool hasBaseline = true;
    bool countsConsumer = true;
    size_t prefetch = 20;
    int traffic = 0; //!< messages a second, on average
    int copySeconds = 0;
    int copyRetries = 0;
    Fate fate = Fate::Acknowledged;
    int firstCheck = 1;
    std::function<void()> eachSecond = [] { };

    int second = -20;
    int copyEndedAt = never;
    ConsumerProgress progress;
    ProgressForecast forecast;

    void publish(int count, int seconds = 1)
    {
        counters.published += count;
        m_ready.insert(settings.hasPriorities ? m_ready.begin() : m_ready.end(), size_t(count), {.seconds = seconds});
    }
    void delayAnother() { delay({}, true); }
    void purge() { m_ready.clear(); }

    //! Checks every two seconds, until there is a verdict or \a end has come.
    Status run(int end = 900)
    {
        while (++second < end) {
            step();
            if (second < firstCheck || second % 2 == 0)
                continue;
            ProgressState state = ProgressState::fromJson(m_state);
            progress = judgeProgress(copies, ProgressBaseline::fromJson(m_baseline), sample(), state);
            m_state = state.toJson();
            if (progress.status == Status::Passed || progress.status >= Status::NotConsumed)
                break;
        }
        return progress.status;
    }
    bool passesWithin(int first, int last)
    {
        const bool passes
            = run(last + 100) == Status::Passed && second >= std::max(first, copyEndedAt) && second <= last;
        if (!passes)
            qWarning("status %d at %d s; the copy ended at %d s", int(progress.status), second, copyEndedAt);
        return passes;
    }
    [[nodiscard]] bool wasForecast() const { return second * EpochMs(1000) <= forecast.durationMs; }

private:
    struct Message
    {
        bool isCopy = false;
        int seconds = 0;
        int dueAt = 0;
    };
    static EpochMs timeOf(int at) { return 1'000'000 + at * EpochMs(1000); }

    void delay(Message message, bool isPublished)
    {
        message.dueAt = second + int(delayQueue->delayMs.value_or(600'000) / 1000);
        m_delayed.push_back(message);
        m_delayPublished += isPublished ? 1 : 0;
    }
    void settle(const Message &message)
    {
        const bool isRetried = message.isCopy && copyRetries-- > 0;
        const bool isAcknowledged
            = !message.isCopy || (isRetried ? !settings.rejectsIntoDelayQueue : fate == Fate::Acknowledged);
        counters.acknowledged += isAcknowledged && countsConsumer ? 1 : 0;
        if (isRetried) {
            delay(message, isAcknowledged);
        } else if (message.isCopy && fate == Fate::Requeued) {
            m_ready.push_front(message);
            ++counters.redelivered;
        } else if (message.isCopy) {
            copyEndedAt = second;
        }
    }
    void step()
    {
        eachSecond();
        if (second == 0) {
            forecast = forecastProgress(copies, sample());
            m_baseline = hasBaseline ? ProgressBaseline::of(sample()).toJson() : QJsonObject();
            m_ready.push_back({.isCopy = true, .seconds = copySeconds});
            ++counters.published;
        }
        publish(traffic > 0 ? m_random.bounded(1, 2 * traffic) : 0);
        for (; !m_delayed.empty() && m_delayed.front().dueAt <= second; m_delayed.pop_front()) {
            if (m_delayed.front().isCopy)
                m_ready.push_back(m_delayed.front());
        }
        for (const Message &message : std::exchange(m_held, {})) {
            if (!settings.hasConsumer)
                m_ready.push_front(message);
            else if (message.dueAt <= second)
                settle(message);
            else
                m_held.push_back(message);
        }
        for (; settings.hasConsumer && !m_ready.empty() && m_held.size() < prefetch; m_ready.pop_front()) {
            m_held.push_back(m_ready.front());
            m_held.back().dueAt = second + m_held.back().seconds;
            counters.delivered += countsConsumer ? 1 : 0;
        }
        if (settings.type == QueueType::Classic || (second + m_depthPhase) % 5 == 0) {
            settings.ready = std::ssize(m_ready);
            settings.unacknowledged = std::ssize(m_held);
        }
        if (hasCollector && (second + m_counterPhase) % 5 == 0) {
            settings.counters = counters;
            settings.reportedReady = settings.ready;
            if (delayQueue && m_delayPublished > 0)
                delayQueue->published = m_delayPublished;
        }
    }
    [[nodiscard]] ProgressSample sample() const
    {
        ProgressSample now = settings;
        now.at = timeOf(second);
        now.ready = std::max<qint64>(now.ready, std::ssize(m_ready));
        if (delayQueue)
            now.delayQueues.emplace_back(*delayQueue).depth = std::ssize(m_delayed);
        return now;
    }

    QRandomGenerator m_random;
    int m_counterPhase;
    int m_depthPhase;
    std::deque<Message> m_ready;
    std::deque<Message> m_held;
    std::deque<Message> m_delayed;
    qint64 m_delayPublished = 0;
    QJsonObject m_baseline;
    QJsonObject m_state;
};

//! Runs \a test with both types of queue and various phases of the two reports.
void simulateRabbit(const std::function<void(SimulatedRabbit &)> &test)
{
    for (quint32 seed = 0; seed < 50 && !QTest::currentTestFailed(); seed += 3) {
        SimulatedRabbit rabbit(seed);
        test(rabbit);
        if (QTest::currentTestFailed())
            qWarning("seed %u, second %d", seed, rabbit.second);
    }
}

} // namespace

class RabbitProgressTest : public QObject
{
    Q_OBJECT

    using Status = ConsumerProgress::Status;
    using Fate = SimulatedRabbit::Fate;

    static DelayQueueSample sharedQueue(std::optional<EpochMs> delayMs)
    {
        return {.name = u"delay"_s, .delayMs = delayMs, .isShared = true};
    }

private Q_SLOTS:
    void anAcknowledgedCopyIsObservedSoon()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            QVERIFY(rabbit.passesWithin(0, 13));
            QVERIFY(!rabbit.progress.isEstimated);
            QVERIFY(rabbit.forecast.assumption.contains(u"120"_s));
        });
    }

    void celeryRetriesAreAwaitedWhenTrafficHidesThem()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.copies.headerNames = {u"lang"_s, u"task"_s, u"id"_s, u"retries"_s};
            rabbit.copies.retries = 3;
            rabbit.copySeconds = 3 * 180;
            rabbit.traffic = 2;
            rabbit.publish(3, 30); // these raise the depth from before the send
            QVERIFY(rabbit.passesWithin(540, 720));
            QVERIFY(rabbit.wasForecast());
            QVERIFY(rabbit.forecast.advice.contains(u"retry time"_s));
        });
    }

    void aCeleryTaskPassesOnceItsQueueIsEmpty()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.copies.headerNames = {u"lang"_s, u"task"_s, u"id"_s, u"retries"_s};
            rabbit.copies.retries = 3;
            QVERIFY(rabbit.passesWithin(0, 13));
        });
    }

    void aSlowRejectionIsNotConsumed()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.copySeconds = 200;
            rabbit.fate = Fate::Rejected;
            QCOMPARE(rabbit.run(), Status::NotConsumed);
            QVERIFY(rabbit.second > 200 && rabbit.second < 225);
        });
    }

    void acknowledgementsFromBeforeTheSendProveNothing()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.eachSecond = [&] { rabbit.publish(rabbit.second == -2 ? 5 : 0); };
            rabbit.copySeconds = 200;
            QVERIFY(rabbit.passesWithin(200, 210));
        });
    }

    void aStoppedConsumerIsNamed()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.traffic = 3;
            rabbit.copySeconds = 100;
            rabbit.eachSecond = [&] { rabbit.settings.hasConsumer = rabbit.second < 60; };
            QCOMPARE(rabbit.run(300), Status::NoConsumer);
        });
    }

    void aPurgedCopyIsNotConsumedDespiteALateBaseline()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.eachSecond = [&] {
                rabbit.publish(rabbit.second == -3 ? 5 : 0);
                rabbit.settings.hasConsumer = rabbit.second < 0;
                if (rabbit.second == 3)
                    rabbit.purge();
            };
            QCOMPARE(rabbit.run(), Status::NotConsumed);
        });
    }

    void laterTrafficDoesNotHideAPurge()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.traffic = 3;
            rabbit.eachSecond = [&] {
                rabbit.settings.hasConsumer = rabbit.second < -10 || rabbit.second > 30;
                if (rabbit.second == 30)
                    rabbit.purge();
            };
            QCOMPARE(rabbit.run(), Status::NotConsumed);
            QCOMPARE(rabbit.run(), Status::NotConsumed);
        });
    }

    void aBusyQueueAllowsForASlowFailure()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.traffic = 5;
            rabbit.copySeconds = 110;
            rabbit.fate = Fate::Rejected;
            QVERIFY(rabbit.passesWithin(120, 160));
            QVERIFY(rabbit.progress.isEstimated && rabbit.wasForecast());
            rabbit.settings.hasConsumer = false;
            rabbit.firstCheck = 200;
            QCOMPARE(rabbit.run(), Status::Passed);
        });
    }

    void theRetryTimeReplacesTheAssumedOne()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.traffic = 5;
            rabbit.copySeconds = 280;
            rabbit.copies.retryTimeMs = 300'000;
            QVERIFY(rabbit.passesWithin(300, 340));
        });
    }

    void aCopyThatOutlastsTheTrafficWithdrawsTheEstimate()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.copySeconds = 400;
            rabbit.run(1);
            rabbit.traffic = 5;
            QCOMPARE(rabbit.run(), Status::Passed);
            rabbit.traffic = 0;
            while (rabbit.second < 200)
                rabbit.run(200);
            QCOMPARE(rabbit.progress.status, Status::InFlight);
            QVERIFY(rabbit.passesWithin(400, 410));
        });
    }

    void aCopyThatIsRequeuedForEverDoesNotPass()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.traffic = 5;
            rabbit.fate = Fate::Requeued;
            QCOMPARE(rabbit.run(300), Status::InFlight);
        });
    }

    void aStandingBacklogIsCountedDown()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.publish(2000);
            rabbit.traffic = 20;
            QCOMPARE(rabbit.run(40), Status::Backlog);
            QVERIFY(rabbit.progress.until && rabbit.progress.ahead < 2000);
            QVERIFY(rabbit.passesWithin(200, 270));
        });
    }

    void overtakingMessagesAreNoProgress()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.settings.hasPriorities = true;
            rabbit.publish(30);
            rabbit.eachSecond = [&] { rabbit.publish(rabbit.second < 200 ? 20 : 5); };
            rabbit.copies.retryTimeMs = 10'000;
            QVERIFY(rabbit.passesWithin(200, 270));
        });
    }

    void anotherMessageThatIsHeldForHoursDoesNotBlock()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.publish(1, SimulatedRabbit::never);
            QVERIFY(rabbit.passesWithin(120, 140));
        });
    }

    void anUnknownFrameworkMayAcknowledgeFirst()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.copies.wasMovedByPolicy = false;
            QVERIFY(rabbit.passesWithin(60, 90));
            QVERIFY(rabbit.progress.isEstimated && rabbit.wasForecast());
            rabbit.copies.headerNames = {u"MT-Fault-Message"_s};
            QCOMPARE(gracePeriodOf(rabbit.copies, false), 0);
            QCOMPARE(gracePeriodOf(rabbit.copies, true), 60'000);
        });
    }

    void aFirstCheckMuchLaterDoesNotWaitAgain()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.traffic = 2;
            rabbit.firstCheck = 1501;
            rabbit.copies.wasMovedByPolicy = false;
            QVERIFY(rabbit.passesWithin(1501, 1510));
        });
    }

    void resetCountersGiveAnEstimate()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.counters = {.published = 50, .delivered = 50, .acknowledged = 50};
            rabbit.eachSecond = [&] {
                if (rabbit.second == 10)
                    rabbit.counters = {};
            };
            rabbit.firstCheck = 30;
            QVERIFY(rabbit.passesWithin(30, 50));
            QVERIFY(rabbit.progress.isEstimated);
        });
    }

    void aMissingBaselineGivesAnEstimate()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.hasBaseline = false;
            QVERIFY(rabbit.passesWithin(0, 13));
            QVERIFY(rabbit.progress.isEstimated);
        });
    }

    void anUncountedProtocolGivesAnEstimate()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.countsConsumer = false;
            QVERIFY(rabbit.passesWithin(0, 25));
            QVERIFY(rabbit.progress.isEstimated);
        });
    }

    void withoutTheCollectorAnEmptyQueueIsAnEstimate()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.hasCollector = false;
            rabbit.copySeconds = 45;
            QVERIFY(rabbit.passesWithin(45, 55));
            QVERIFY(rabbit.progress.isEstimated && rabbit.forecast.assumption.contains(u"metrics collector"));
        });
    }

    void withoutTheCollectorABacklogCannotBeCounted()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.hasCollector = false;
            rabbit.publish(30);
            rabbit.eachSecond = [&] { rabbit.publish(20); };
            QCOMPARE(rabbit.run(45), Status::NoConsumptionCounts);
            QCOMPARE(rabbit.forecast.outcome.status, Status::NoConsumptionCounts);
        });
    }

    void earlierAndLaterMessagesInASharedDelayQueueAreNoCopies()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.delayQueue = sharedQueue(600'000);
            rabbit.delayAnother();
            const int later = rabbit.settings.type == QueueType::Classic ? 4 : 12;
            rabbit.eachSecond = [&] {
                if (rabbit.second == later)
                    rabbit.delayAnother();
            };
            QVERIFY(rabbit.passesWithin(0, 20));
        });
    }

    void aCopyInASharedDelayQueueIsAwaited()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.delayQueue = sharedQueue(600'000);
            rabbit.eachSecond = [&] {
                if (rabbit.second == -15 || rabbit.second == 30)
                    rabbit.delayAnother();
            };
            rabbit.copyRetries = 1;
            QCOMPARE(rabbit.run(500), Status::InRetryQueue);
            QVERIFY(rabbit.passesWithin(600, 640));
        });
    }

    void everyRetryOfACopyIsAwaited()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.delayQueue = sharedQueue(20'000);
            rabbit.copyRetries = 6;
            QVERIFY(rabbit.passesWithin(120, 150));
        });
    }

    void aBusySharedDelayQueueHasALimit()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.delayQueue = sharedQueue(std::nullopt);
            rabbit.eachSecond = [&] { rabbit.delayAnother(); };
            QVERIFY(rabbit.passesWithin(120, 150));
            QVERIFY(rabbit.progress.isEstimated && rabbit.wasForecast());
        });
    }

    void aCopyThatIsRejectedIntoABusyRetryQueueIsAwaited()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.delayQueue = {.name = u"wait"_s, .delayMs = 30'000};
            rabbit.settings.rejectsIntoDelayQueue = true;
            rabbit.eachSecond = [&] { rabbit.delayAnother(); };
            rabbit.copyRetries = 3;
            QVERIFY(rabbit.passesWithin(90, 130));
        });
    }

    void aCopyThatIsHeldBeyondTheAssumedTimeIsAwaited()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.traffic = 1;
            rabbit.copySeconds = 540;
            QVERIFY(rabbit.passesWithin(540, 560));
        });
    }

    void theRetryTimeAlsoAppliesToAnEmptyQueue()
    {
        simulateRabbit([](SimulatedRabbit &rabbit) {
            rabbit.copies.retryTimeMs = 150'000;
            QVERIFY(rabbit.passesWithin(150, 152));
            QCOMPARE(rabbit.forecast.durationMs, 150'000);
        });
    }

    void whatCannotBeCountedIsForecast()
    {
        const DestinationCopies copies{.queue = u"orders"_s, .count = 1};
        const ProgressSample stream{.type = QueueType::Stream, .unacknowledged = 0, .hasConsumer = true};
        const ProgressSample amqpOnly{.hasConsumer = true};
        for (const auto &[sample, status] :
             {std::pair(stream, Status::NoConsumptionCounts), {amqpOnly, Status::NoCounts}}) {
            ProgressState state;
            QCOMPARE(judgeProgress(copies, {}, sample, state).status, status);
            QCOMPARE(forecastProgress(copies, sample).outcome.status, status);
        }
    }

    void onlyDelayQueuesThatLeadToTheDestinationCount()
    {
        const Topology topology({u"orders"_s, u"mail"_s, u"level-1"_s, u"level-0"_s},
                                {{.name = u"next"_s, .type = u"topic"_s}, {.name = u"delivery"_s, .type = u"topic"_s}},
                                {{.source = u"next"_s, .destination = u"level-0"_s, .routingKey = u"*.1.#"_s},
                                 {.source = u"delivery"_s, .destination = u"mail"_s, .routingKey = u"#.mail"_s}});
        const std::vector<QueueFacts> levels{{.name = u"level-1"_s, .deadLetterExchange = u"next"_s},
                                             {.name = u"level-0"_s, .deadLetterExchange = u"delivery"_s}};
        QCOMPARE(delayqueues::leadingTo(u"mail"_s, levels, topology).size(), 2);
        QCOMPARE(delayqueues::leadingTo(u"orders"_s, levels, topology).size(), 0);
    }

    void aHeldCanaryRenewsOnlyTheBaselineOfTheDelayQueues()
    {
        const auto at = [](qint64 count) {
            return ProgressBaseline::of(
                       {.counters = MessageCounters{.acknowledged = count}, .delayQueues = {{u"delay"_s, count}}})
                .toJson();
        };
        QJsonObject json = at(1);
        json.insert(u"afterCanary", at(2));
        QCOMPARE(ProgressBaseline::fromJson(json).counters.acknowledged, 1);
        QCOMPARE(ProgressBaseline::fromJson(json).delayQueues.value(u"delay"_s).depth, 2);
    }

    void aCopyIsFollowedDownAChainOfDelayQueues()
    {
        DelayQueueStates states;
        ProgressSample sample{
            .at = 1000,
            .delayQueues
            = {{u"64s"_s, 0, 0, 64'000, true}, {u"32s"_s, 1, 0, 32'000, true}, {u"16s"_s, 0, 0, 16'000, true}}};
        delayqueues::observe(states, sample, {.mayHaveFailed = true});
        sample.at = 34'000;
        for (DelayQueueSample &queue : sample.delayQueues)
            queue.depth = 1 - queue.depth;
        delayqueues::observe(states, sample, {});
        QCOMPARE(delayqueues::waitOf(states, sample, {.count = 1}, 1000).value().queue, u"16s"_s);
    }
};

QTEST_GUILESS_MAIN(RabbitProgressTest)
#include "tst_rabbitprogress.moc"
