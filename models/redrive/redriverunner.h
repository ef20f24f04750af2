// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/redriveresult.h"
#include "redrive/pacing/retryschedule.h"
#include "redrive/redriveclock.h"
#include "redrive/redriveplan.h"
#include "redrive/redriver.h"
#include "redrive/verification/verification.h"

#include <QList>
#include <QMap>
#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>

namespace dlo {

class BatchSender;
class ForeignCopies;
class HaltPolicy;
class OrderTracker;
class PlanCheck;
class RestCheck;
class RunPacer;
class RunScheduler;
class RunTally;
class SendWindow;

/*! Runs a plan, and records an outcome for each of its messages.

    RunScheduler picks the next messages, the run's own Redriver prepares them, and a BatchSender sends them. RunTally
   records the outcomes, OrderTracker keeps the order, and HaltPolicy and RunPacer decide whether the run continues.
   The journal's claims protect against other runs, windows and processes.

    Where a delete cascades, the other groups' dead letters wait for it and end as Gone "taken-along". After an
   automatic pause, the affected messages count as not started, and resume() sends no second canary. The run holds a
   Lease only while it sends, and in the short waits between its steps. GUI thread. */
class RedriveRunner : public QObject
{
    Q_OBJECT
public:
    enum class State : std::uint8_t
    {
        Ready,
        Running,
        Watching, //!< waiting for the result of the canary or another step
        Pausing, //!< waiting for the requests in flight
        Paused, //!< by pause(), or automatically: see haltReason()
        Cancelling, //!< like Pausing, but final
        Cancelled,
        Finished,
    };
    Q_ENUM(State)
    //! \a clock null: the system's.
    RedriveRunner(RedrivePlan plan, const Redriver::Origin &origin, Journal &journal,
                  std::unique_ptr<RedriveClock> clock = {}, QObject *parent = nullptr);
    //! Like cancel(). Late responses are still journalled.
    ~RedriveRunner() override;

    //! Set the broker and the lock here. setBroker(nullptr) pauses the run.
    [[nodiscard]] Redriver &redriver() { return m_redriver; }
    [[nodiscard]] const Redriver &redriver() const { return m_redriver; }
    [[nodiscard]] const RedrivePlan &plan() const { return *m_plan; }

    //! Before start(): the RunRecord::id for its journal entries, or 0.
    void setRun(qint64 id) { m_run = id; }
    [[nodiscard]] qint64 run() const { return m_run; }
    //! Before start(): the source of payloads that are not in memory.
    void setWhole(RedrivePlan::LetterFor whole) { m_plan->whole = std::move(whole); }
    //! While \a gate is set, start() calls it instead of starting, and the run stays Ready.
    void setStartGate(std::function<void()> gate) { m_startGate = std::move(gate); }
    //! When Ready: keeps only \a letters of the plan, and sets RedrivePlan::unverifiable.
    void narrowTo(PlannedLetters letters, QSet<QString> unverifiable);
    using MakeCheck = std::function<PlanCheck *(RedrivePlan plan, QObject *parent)>;
    //! After a pause, the run then checks its remaining messages again, and skips those that would now do harm.
    void setRestCheck(MakeCheck make);
    //! Before start(): its messages were chosen long ago, so it looks for them again, as after a pause.
    void noteWaited();
    //! Duplicates that the broker reports no longer pause the run.
    void tolerateDuplicates();
    //! Waits for the broker and resolves what it can of the run's open entries.
    using LinkRestorer = std::function<QCoro::Task<Result<void>>()>;
    //! After a lost link, resume() sends nothing until \a restore has succeeded.
    void setLinkRestorer(LinkRestorer restore) { m_restoreLink = std::move(restore); }
    enum class Link : std::uint8_t
    {
        Up,
        Lost, //!< the run has paused because the broker was unreachable, was another one, or wanted a new sign-in
        Restored,
    };
    [[nodiscard]] Link link() const { return m_link; }
    //! While the link is Lost: tries the restorer once. The run stays paused.
    QCoro::Task<> restoreLink();

    void start(); //!< when Ready
    //! When Ready: schedules start(). The wall clock is polled every second, which survives sleep and clock changes.
    void startAt(EpochMs at);
    [[nodiscard]] std::optional<EpochMs> startsAt() const { return m_startsAt; }
    void pause(); //!< when Running or Watching: nothing is sent after this
    void resume(); //!< when Paused
    //! Ends the pacing and sends the rest, also when Paused. Copies that have failed again stay in the DLQ.
    void sendRest();
    //! When mayRetry(): the run becomes paced, and tries by itself for \a duration whether it can continue.
    void retryFor(std::chrono::milliseconds duration);
    [[nodiscard]] bool mayRetry() const; //!< it has paused for a reason that can pass
    [[nodiscard]] const RetrySchedule &retries() const { return m_retries; }
    //! It is scheduled, or waits for its consumer to recover, so it need not hold up other runs.
    [[nodiscard]] bool isInBackground() const;
    void cancel(); //!< nothing is sent after this; the originals of accepted copies are still removed

    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] qsizetype overtaken() const; //!< RedriveLanes::overtaken()
    [[nodiscard]] HaltReason haltReason() const { return m_haltReason; }
    [[nodiscard]] const std::optional<Error> &haltError() const { return m_haltError; }
    [[nodiscard]] const RedriveCounts &counts() const;
    //! RedriveCounts::alsoRemoved by consumer group.
    [[nodiscard]] const QMap<QString, qsizetype> &alsoRemoved() const;
    //! \a index: of RedrivePlan::letters.
    [[nodiscard]] const RedriveRow &row(qsizetype index) const;
    //! Completed messages a second, over the last few seconds.
    [[nodiscard]] double rate() const;
    //! Estimated from rate(); empty while that is 0.
    [[nodiscard]] std::optional<std::chrono::seconds> timeLeft() const;
    //! The remaining back-off, after rate limiting or a broker error.
    [[nodiscard]] std::chrono::milliseconds heldFor() const;
    [[nodiscard]] bool isThrottled() const; //!< its requests wait for the broker's rate limit
    [[nodiscard]] const RunPacer &pacer() const { return *m_pacer; }
    [[nodiscard]] bool finishedWithinCanary() const; //!< so there was no wait and no check
    //! The same plan for the rows that are in one of \a states, without RedrivePlan::failedCopies.
    [[nodiscard]] RedrivePlan planFor(const QList<RowState> &states) const;

Q_SIGNALS:
    void stateChanged();
    void restChecked(const dlo::PlanCheck &check); //!< see setRestCheck(); it has finished
    void slowedDown(); //!< see PaceRule::cause()
    //! At most once in 50 ms, and with every stateChanged(): the counts, the rate, and these rows.
    void progressed(const QList<qsizetype> &rows);

private:
    using Row = std::uint32_t;
    using Time = RedriveClock::Time;

    [[nodiscard]] qsizetype underWay() const { return counts().of(RowState::UnderWay); }
    [[nodiscard]] bool isSending() const;
    [[nodiscard]] bool isHeld() const { return heldFor().count() > 0; }
    [[nodiscard]] bool mayLaunch() const;
    QCoro::Task<> prepare();
    void proceed(bool probes);
    QCoro::Task<> checkBeforeSending();
    QCoro::Task<> checkRest();
    QCoro::Task<> readResolutions(bool skipsUnresolved = false);
    void onResolved(Row row, const JournalEntry &entry);
    void halt(HaltReason reason, const std::optional<Error> &error = std::nullopt);
    void stopSending(State state);
    void pump();
    [[nodiscard]] int maxUnsent() const;
    [[nodiscard]] std::vector<std::shared_ptr<Action>> takeBatch();
    [[nodiscard]] std::vector<Row> rowsToClaim() const;
    QCoro::Task<> launch(std::vector<std::shared_ptr<Action>> batch);
    void releaseLane(Row row);
    void onFinished(const std::vector<std::shared_ptr<Action>> &batch);
    void onVerdict(Row row, quint64 number, const Verdict &verdict);
    void onNotPrepared(Row row, const LetterRefusal &why);
    void putBack(Row row, const LetterRefusal &why = {});
    void tryAgain(Row row, const RetryDecision &decision);
    void failParked(bool afterOutage = false);
    void end(Row row, RowState state, const LetterRefusal &why);
    void onIdle();
    void endStep();
    QCoro::Task<> checkStep();
    void finish();
    void prepareSending();
    QCoro::Task<> takeBackFailedCopies();
    QCoro::Task<> lookForMessages();
    QCoro::Task<> replaceMessages(QHash<Row, DeadLetter> byRow);
    void report();
    void setAlarm();

    std::shared_ptr<RedrivePlan> m_plan; //!< shared with workers: changed only while none is at work
    std::unique_ptr<RedriveClock> m_clock;
    Journal &m_journal;
    Redriver m_redriver;
    std::unique_ptr<RunTally> m_tally;
    std::unique_ptr<HaltPolicy> m_policy;
    std::shared_ptr<RunPacer> m_pacer;
    RetrySchedule m_retries;
    std::unique_ptr<RunScheduler> m_scheduler; //!< null until the lanes are made
    std::unique_ptr<OrderTracker> m_order; //!< likewise
    std::shared_ptr<RestCheck> m_restCheck; //!< may be null
    std::shared_ptr<SendWindow> m_window;
    std::shared_ptr<BatchSender> m_sender;
    std::shared_ptr<ForeignCopies> m_foreignCopies; //!< null until the first batch
    std::shared_ptr<TeamClaims> m_teamClaims; //!< while it sends
    QMap<qint64, Row> m_openEntries; //!< by JournalEntry::id; the user can resolve them
    QTimer m_resolutionTimer;
    int m_resolutionReads = 0; //!< in progress
    qint64 m_run = 0;
    State m_state = State::Ready;
    State m_reportedState = State::Ready;
    std::optional<EpochMs> m_startsAt;
    HaltReason m_haltReason = HaltReason::None;
    std::optional<Error> m_haltError;
    std::optional<Error> m_linkError; //!< of the latest attempt that reached the network
    quint64 m_linkErrorNumber = 0; //!< attempts up to this one began before that error
    std::function<void()> m_startGate;
    LinkRestorer m_restoreLink;
    Link m_link = Link::Up;
    bool m_isRestoring = false;
    Time m_lastProgress;
    std::optional<Time> m_alarm;
    EpochMs m_chosenAt = 0; //!< when its messages were in the DLQ
    bool m_isLookDue = false; //!< for messages that someone else has redriven; nothing is sent meanwhile
    bool m_looksAtEnd = false; //!< if some were not found
    bool m_isChecking = false;
    int m_launches = 0; //!< since the last alarm, which lets the event loop turn
    bool m_isLaunching = false; //!< one batch is prepared at a time, which keeps their order
    bool m_pumping = false;
    bool m_pumpAgain = false;
    bool m_closing = false;
};

} // namespace dlo
