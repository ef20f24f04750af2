// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/turns.h"
#include "redrive/pacing/canarytrial.h"
#include "redrive/pacing/stepwatch.h"

namespace dlo {

/*! The loop of a run that watches its results: send a step, wait for the consumers, count the copies that have failed
    again, and decide. A canary is its first step, and a probe is a step of one message after a pause. Without pacing,
    everything after the canary is one step that is not watched. GUI thread; keep it alive during a call. */
class RunPacer
{
public:
    using Time = RedriveClock::Time;
    enum class Phase : std::uint8_t
    {
        Sending,
        Waiting,
        Checking,
    };
    enum class Step : std::uint8_t
    {
        Canary,
        Growing,
        Probe,
        Rest,
    };
    //! Why the run must pause; HaltReason::None if it need not.
    struct Halt
    {
        HaltReason reason = HaltReason::None;
        std::optional<Error> error = std::nullopt;
    };

    RunPacer(const RedrivePlan &plan, Journal &journal, const QString &brokerKey);

    [[nodiscard]] Phase phase() const { return m_phase; }
    [[nodiscard]] Step step() const { return m_step; }
    [[nodiscard]] bool isPaced() const { return m_isPaced; }
    void setPaced(bool isPaced);

    //! Before anything is sent, and after each wait.
    [[nodiscard]] bool needsPreparing() const;
    QCoro::Task<> prepare(QPointer<Broker> broker, std::shared_ptr<const RedrivePlan> plan, qint64 run);

    // While Sending:
    [[nodiscard]] bool allowsAnother(qsizetype underWay) const;
    [[nodiscard]] std::optional<double> perSecond() const { return m_rule.perSecond(); }
    void noteBegun(Time now);
    void noteSent(quint32 row, const JournalEntry &entry, const Verdict &verdict, const DeadLetter &original);
    void noteNotSent() { ++m_notSent; }
    //! With nothing under way. Begins the wait if the step is full, or \a isLast and has messages.
    //! With \a findsAll, it looks for every failure of the step.
    [[nodiscard]] Halt endStep(Time now, bool isLast, bool findsAll);
    //! After the last step: the copies that have failed in steps within the limit are taken back, once.
    void beginLastRound();

    // While Waiting:
    [[nodiscard]] Time due() const { return m_due; } //!< of the next check()
    //! The wait is so short that the run should keep what it has received from the DLQ.
    [[nodiscard]] bool isBriefWait(Time now) const;
    //! Leaves the phase at Waiting or Sending. Nothing if it was interrupted.
    QCoro::Task<std::optional<Halt>> check(QPointer<Broker> broker, std::function<Time()> clock);
    void interrupt();

    // After a pause:
    //! If copies had failed again, the run continues with those: with one if \a probes, or else with a first step.
    void resume(Time now, bool probes);
    [[nodiscard]] bool mustTakeBack() const { return m_takeBack.has_value(); }
    QCoro::Task<std::expected<FailedCopies::ByRow, Halt>> takeBack(QPointer<Broker> broker,
                                                                   std::shared_ptr<const RedrivePlan> plan, qint64 run);
    [[nodiscard]] std::size_t probes() const { return m_probes; } //!< including this one
    [[nodiscard]] bool hasProbeFailed() const { return m_hasProbeFailed; } //!< it was the latest step
    //! Of \a choices, which are not empty, the one that has been sent least.
    [[nodiscard]] quint32 chooseProbe(const std::vector<quint32> &choices);
    //! After a failed probe: how many more the messages allow.
    [[nodiscard]] std::optional<qsizetype> probesLeft() const;
    [[nodiscard]] FailedCopies &failedCopies() { return m_watch.failedCopies(); }

    //! \a error as a reason to pause.
    [[nodiscard]] static Halt haltFor(const Error &error);

    [[nodiscard]] const PaceRule &rule() const { return m_rule; }
    [[nodiscard]] const StepWait &wait() const { return m_wait; }
    [[nodiscard]] int canaryFailures() const { return m_canaryFailures; }
    [[nodiscard]] std::optional<Verification> canaryStatus() const; //!< CanaryTrial::status()

private:
    [[nodiscard]] qsizetype size() const;
    void beginStep(Step step, PaceRule::Evidence ofLast = PaceRule::Evidence::Doubtful);
    Halt concludeCanary(const Result<int> &failures);
    Halt concludeStep(const Result<StepWait::State> &state, Time now);

    std::optional<CanaryTrial> m_canary;
    PaceRule m_rule;
    StepWatch m_watch;
    StepWait m_wait;
    PaceRule::Step m_current;
    qsizetype m_notSent = 0;
    Phase m_phase = Phase::Sending;
    Step m_step = Step::Rest;
    Time m_due{0};
    Time m_commitLag{0}; //!< StepWait::Brief::commitLag
    int m_canaryFailures = 0;
    std::size_t m_probes = 0;
    quint64 m_interruptions = 0;
    bool m_isPaced = false;
    bool m_isWatching = false; //!< StepWatch::begin() was called
    bool m_hasFailed = false; //!< that is why the run is paused
    bool m_hasProbeFailed = false;
    std::optional<FailedCopies::Occasion> m_takeBack;
    qsizetype m_probesLeft = 0;
    bool m_hasBegunLastRound = false;
    bool m_isLastRound = false; //!< it sends only messages that have failed before, so its steps are not judged
    std::shared_ptr<Turns> m_turns = std::make_shared<Turns>(); //!< an interrupted check may still be running
};

} // namespace dlo
