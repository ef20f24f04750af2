// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/pacing/pacerule.h"
#include "redrive/pacing/retryschedule.h"
#include "redrive/pacing/stepwait.h"

#include <QTest>

#include <numeric>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;

//! The control rules of a paced run. Each is given its time, so no clock runs.
class PaceRulesTest : public QObject
{
    Q_OBJECT
    using Time = RedriveClock::Time;
    using Decision = PaceRule::Decision;
    using Evidence = PaceRule::Evidence;
    using State = StepWait::State;
    using Status = ConsumerProgress::Status;

    //! A rule with the steps that were sent under it.
    struct Run
    {
        PaceRule rule;
        Time now{0};
        qint64 nextEntry = 1;
        std::vector<qint64> returned = {};
        bool isObserved = false; //!< so that a step can be clean
        QList<qint64> fullWaits = {}; //!< after so many messages

        //! Sends one step, of which the last \a failing come back.
        Decision step(qsizetype failing, double perSecond = 1000)
        {
            const qsizetype size = rule.nextSize();
            const double rate = std::min(perSecond, rule.perSecond().value_or(perSecond));
            const Time begunAt = now;
            now += std::chrono::duration_cast<Time>(std::chrono::duration<double>(double(size) / rate));
            rule.addStep({.firstEntry = nextEntry, .begunAt = begunAt, .endedAt = now, .sent = size});
            nextEntry += size;
            for (qint64 entry = nextEntry - std::min(failing, size); entry < nextEntry; ++entry)
                returned.push_back(entry);
            rule.setReturned(returned);
            now += 1s;
            if (isObserved && failing == 0 && rule.allowsBriefWait())
                return rule.decide(now, Evidence::Brief);
            fullWaits += nextEntry - 1;
            return rule.decide(now, isObserved && failing == 0 ? Evidence::Clean : Evidence::Doubtful);
        }
        QList<qsizetype> healthySizes(int steps, double perSecond = 1000)
        {
            QList<qsizetype> sizes;
            while (sizes.size() < steps) {
                sizes += rule.nextSize();
                step(0, perSecond);
            }
            return sizes;
        }
    };

    static StepWait waitFor(const ConsumerBacklog &backlog, const StepWait::Terms &terms = {}, qint64 usual = 0)
    {
        StepWait wait(terms);
        wait.noteBacklog(u"orders"_s, backlog, usual, terms.sentAt);
        return wait;
    }

private Q_SLOTS:
    void stepsTripleUpToTheLimitsShareOfThePlan()
    {
        QCOMPARE(Run{PaceRule({}, 1000)}.healthySizes(5), (QList<qsizetype>{10, 30, 90, 200, 200}));
        QCOMPARE(Run{PaceRule({}, 100)}.healthySizes(4), (QList<qsizetype>{10, 30, 50, 50}));
        QCOMPARE(Run{PaceRule({.failureLimit = FailureLimit{.share = 0.1}}, 1000)}.healthySizes(4).last(), 100);
    }

    void afterTwoCleanStepsFullWaitsAreRare()
    {
        Run small{.rule = PaceRule({}, 1000), .isObserved = true};
        QCOMPARE(small.healthySizes(21).first(5), (QList<qsizetype>{10, 30, 50, 50, 50}));
        QCOMPARE(small.fullWaits, (QList<qint64>{10, 40, 540}));

        Run large{.rule = PaceRule({}, 20'000), .isObserved = true};
        QCOMPARE(large.healthySizes(16, 5000).last(), 1000);
        QCOMPARE(large.fullWaits, (QList<qint64>{10, 40, 1210, 6210, 11'210}));

        Run slow{.rule = PaceRule({}, 1000), .isObserved = true};
        slow.healthySizes(6, 3); // 18 s for each steady step
        QCOMPARE(slow.fullWaits, (QList<qint64>{10, 40, 140, 240}));
    }

    void oneFailureEndsTheSteadyPhase()
    {
        Run run{.rule = PaceRule({}, 1000), .isObserved = true};
        run.healthySizes(3);
        QCOMPARE(run.step(1), Decision::Continue);
        QCOMPARE(run.healthySizes(4), (QList<qsizetype>{50, 150, 50, 50}));
        QCOMPARE(run.fullWaits, (QList<qint64>{10, 40, 140, 190, 340}));
    }

    void aStepTakesHalfAMinuteAtMost()
    {
        QCOMPARE(Run{PaceRule({.perSecond = 2}, 10'000)}.healthySizes(4), (QList<qsizetype>{10, 30, 60, 60}));
        QCOMPARE(Run{PaceRule({}, 10'000)}.healthySizes(4, 4).last(), 120);
    }

    void failuresWithinTheLimitChangeNothing()
    {
        Run run{PaceRule({}, 1000)};
        QCOMPARE(run.step(4), Decision::Continue); // judged as part of 20 messages
        QCOMPARE(run.step(6), Decision::Continue);
        QCOMPARE(run.rule.nextSize(), 90);
        QVERIFY(!run.rule.perSecond());
    }

    void aStepThatFailsWholePauses()
    {
        Run run{PaceRule({}, 1000)};
        run.step(0);
        QCOMPARE(run.step(30), Decision::Pause);
        QCOMPARE(run.rule.cause().sent, 30);
        QCOMPARE(run.rule.cause().returned, 30);
        run.rule.restart();
        QCOMPARE(run.rule.nextSize(), PaceRule::firstSize);
    }

    void aStepThatFailsInPartSlowsDownAndThenSpeedsUp()
    {
        Run run{PaceRule({}, 1000)};
        run.step(0);
        QCOMPARE(run.step(20, 30), Decision::SlowDown); // 10 got through in two seconds
        QCOMPARE(run.rule.perSecond(), 2.5);
        QCOMPARE(run.rule.nextSize(), 20);
        QCOMPARE(run.step(0), Decision::Continue);
        QCOMPARE(run.rule.perSecond(), 2.5 * 1.25);
        QCOMPARE(run.step(0), Decision::Continue);
        QCOMPARE(run.rule.perSecond(), 2.5 * 1.25 * 1.5);
    }

    void theUsersRateIsNeverExceeded()
    {
        Run run{PaceRule({.perSecond = 2}, 1000)};
        QCOMPARE(run.step(5), Decision::SlowDown);
        for (int step = 0; step < 20; ++step) {
            run.step(0);
            QCOMPARE_LE(run.rule.perSecond(), 2.0);
        }
        QVERIFY(!run.rule.slowedTo());
    }

    void threeStepsAboveTheLimitPause()
    {
        Run run{PaceRule({}, 1000)};
        QCOMPARE(run.step(6), Decision::SlowDown);
        QCOMPARE(run.step(10), Decision::SlowDown);
        QCOMPARE(run.step(10), Decision::Pause);
    }

    void lateFailuresCountForTheirOwnStep()
    {
        Run run{PaceRule({}, 1000)};
        run.step(0);
        run.step(0);
        run.returned.resize(10);
        std::iota(run.returned.begin(), run.returned.end(), 1);
        QCOMPARE(run.step(0), Decision::Pause);
        QCOMPARE(run.rule.cause().sent, 10);
    }

    void aStepHasPassedWhenItsBacklogIsConsumed()
    {
        StepWait wait = waitFor({.messages = 30, .consumed = 100});
        QCOMPARE(wait.state(1s), State::Waiting);
        wait.noteBacklog(u"orders"_s, {.messages = 500, .consumed = 120}, 0, 2s); // with live traffic behind it
        QCOMPARE(wait.remaining(), 10);
        wait.noteBacklog(u"orders"_s, {.messages = 900, .consumed = 130}, 0, 3s);
        QCOMPARE(wait.state(3s), State::Passed);
    }

    void aDepthCountsOnlyAboveTheUsualOne()
    {
        QCOMPARE(waitFor({.messages = 40}, {}, 40).state(0s), State::Passed);
        QCOMPARE(waitFor({.messages = 50}, {}, 40).remaining(), 10);
    }

    void theCopiesAreBehindABacklogThatIsShrinking()
    {
        StepWait wait = waitFor({.messages = 590}, {}, 600);
        QCOMPARE(wait.state(0s), State::Waiting);
        wait.noteBacklog(u"orders"_s, {.messages = 200}, 600, 20s);
        QCOMPARE(wait.state(20s), State::Waiting);
        StepWait emptied = wait;
        emptied.noteBacklog(u"orders"_s, {.messages = 0}, 600, 30s);
        QCOMPARE(emptied.state(30s), State::Passed);
        wait.noteBacklog(u"orders"_s, {.messages = 210}, 600, 30s); // this is its usual depth now
        QCOMPARE(wait.state(30s), State::Passed);
    }

    void aLateCountIsNotBelieved()
    {
        StepWait wait = waitFor({.messages = 0, .lagMs = 5000});
        QCOMPARE(wait.state(4s), State::Waiting);
        QCOMPARE(wait.nextLook(0s), Time(5s));
        wait.noteBacklog(u"orders"_s, {.messages = 10, .lagMs = 5000}, 0, 5s);
        QCOMPARE(wait.state(5s), State::Waiting);
    }

    void aBriefWaitLetsOnlyTheLatestStepStayOpen()
    {
        const StepWait::Terms terms{.brief = StepWait::Brief{.sent = 50}};
        QCOMPARE(StepWait(terms).nextLook(0s), Time(0s));
        QCOMPARE(waitFor({.messages = 50, .lagMs = 6000}, terms).state(0s), State::Passed);
        QCOMPARE(waitFor({.messages = 50}, terms).evidence(0s), Evidence::Brief);
        QCOMPARE(waitFor({.messages = 51}, terms).state(0s), State::Waiting);
        QCOMPARE(waitFor({.messages = 51}, terms).state(5min), State::Stalled);
    }

    void lateCommitsDoNotHoldUpABriefWait()
    {
        const StepWait::Terms terms{.brief = StepWait::Brief{.sent = 50, .commitLag = 5s}};
        StepWait wait = waitFor({.messages = 400, .consumed = 0}, terms);
        QCOMPARE(wait.nextLook(0s), Time(250ms));
        QCOMPARE(wait.state(250ms), State::Passed);
        QVERIFY(wait.noteDoubt());
        QCOMPARE(wait.state(250ms), State::Waiting);
        QCOMPARE(waitFor({.status = Status::NoConsumer, .messages = 400}, terms).state(1s), State::Waiting);
    }

    void slowFailuresSpreadTheStepsOverTheLagOfTheCounts()
    {
        const StepWait wait = waitFor({.lagMs = 2000, .retryTimeMs = 90'000}, {.brief = StepWait::Brief{.sent = 50}});
        QCOMPARE(wait.state(499ms), State::Waiting);
        QCOMPARE(wait.state(500ms), State::Passed);
    }

    void onlyPromptVisibleConsumersMakeAStepClean()
    {
        QCOMPARE(waitFor({}).evidence(6s), Evidence::Clean);
        QCOMPARE(waitFor({}).evidence(11s), Evidence::Doubtful);
        QCOMPARE(waitFor({.status = Status::NoCounts}).evidence(5s), Evidence::Doubtful);
    }

    void invisibleConsumersGetAFixedWait()
    {
        const StepWait wait = waitFor({.status = Status::NoCounts});
        QCOMPARE(wait.state(StepWait::blindWait - 1ms), State::Waiting);
        QCOMPARE(wait.state(StepWait::blindWait), State::Passed);
    }

    void aConsumerThatDoesNotAdvanceStalls()
    {
        StepWait running = waitFor({.messages = 10});
        QCOMPARE(running.state(4min), State::Waiting);
        QCOMPARE(running.state(5min), State::Stalled);
        running.noteBacklog(u"orders"_s, {.messages = 9}, 0, 5min);
        QCOMPARE(running.state(9min), State::Waiting);
        QCOMPARE(waitFor({.status = Status::NoConsumer, .messages = 10}).state(1min), State::Stalled);
        QCOMPARE(waitFor({.messages = 10, .retryTimeMs = 600'000}).state(10min), State::Waiting);
    }

    void aProbeWaitsForTheRetryTime()
    {
        QCOMPARE(waitFor({}, {.retryTime = 20s, .awaitsRetryTime = true}).state(19s), State::Waiting);
        QCOMPARE(waitFor({}, {.retryTime = 20s}).state(0s), State::Passed);
    }

    void triesComeAtGrowingIntervalsUntilTheTimeIsOver()
    {
        RetrySchedule schedule(40min);
        QList<EpochMs> seconds;
        EpochMs now = 0;
        for (schedule.notePaused(now); schedule.due(); schedule.notePaused(now)) {
            const EpochMs due = schedule.due().value_or(now);
            seconds += (due - now) / 1000;
            now = due;
            schedule.noteResumed();
        }
        QCOMPARE(seconds, (QList<EpochMs>{15, 30, 60, 120, 240, 480, 600, 600, 255}));
        QVERIFY(schedule.hasExpired() && !schedule.isOn());
    }
};

QTEST_GUILESS_MAIN(PaceRulesTest)
#include "tst_pacerules.moc"
