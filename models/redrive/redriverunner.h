// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/redriveresult.h"
#include "redrive/redriveclock.h"
#include "redrive/redriveplan.h"
#include "redrive/redriver.h"

#include <QList>
#include <QMap>
#include <QObject>

#include <memory>
#include <optional>

namespace dlo {

class BatchSender;
class CanaryTrial;
class HaltPolicy;
class RunScheduler;
class RunTally;
class SendWindow;

/*! Runs a plan, and records an outcome for each of its messages.

    RunScheduler picks the next messages, the run's own Redriver prepares them, and a BatchSender sends them. RunTally
   records the outcomes, and HaltPolicy and CanaryTrial decide whether the run continues. The journal's claims protect
   against other runs, windows and processes.

    Where the removal of a letter takes those of other groups for the same message along, these wait for it, and are
   Gone "taken-along" when it was removed.

    It halts by itself for a HaltReason, and the letters concerned count as not started again. resume() continues; after
   a canary that died or was not checked, without another trial. The run has one Lease while it sends, and none while it
   is paused or waits.

    GUI thread. Nothing is done while the event loop waits; no call takes longer than a few milliseconds. */
class RedriveRunner : public QObject
{
    Q_OBJECT
public:
    enum class State : std::uint8_t
    {
        Ready,
        Running,
        Watching, //!< the canary was sent; until it is known whether it died again nothing more is
        Pausing, //!< nothing new is sent, some are under way still
        Paused, //!< by pause(), or by itself: haltReason()
        Cancelling, //!< the same as Pausing, for good
        Cancelled,
        Finished,
    };
    Q_ENUM(State)
    //! \a clock null: the system's.
    RedriveRunner(RedrivePlan plan, const Redriver::Origin &origin, Journal &journal,
                  std::unique_ptr<RedriveClock> clock = {}, QObject *parent = nullptr);
    //! As cancel(). What was pushed is still removed, and all that is answered later is written to the journal.
    ~RedriveRunner() override;

    //! For its broker and lock, as for the session's. Its own call of setBroker(nullptr) makes the run halt.
    [[nodiscard]] Redriver &redriver() { return m_redriver; }
    [[nodiscard]] const Redriver &redriver() const { return m_redriver; }
    [[nodiscard]] const RedrivePlan &plan() const { return *m_plan; }

    //! As what the journal knows the run (RunRecord::id), for each of its entries. Before start(); 0: it does not.
    void setRun(qint64 id) { m_run = id; }
    [[nodiscard]] qint64 run() const { return m_run; }
    //! Before start(): where the payloads that are not in memory are read from now.
    void setWhole(RedrivePlan::LetterFor whole) { m_plan->whole = std::move(whole); }
    //! A message that the broker has already does not pause the run: the person has seen that sign and wants to go on.
    void tolerateDuplicates();
    void start(); //!< when Ready
    //! When Ready: start() by itself as soon as the wall clock shows \a at or later. It is looked at every second,
    //! so that neither a machine's sleep nor a clock that is set makes it miss that or start twice. Until then it is
    //! Ready, and start() and cancel() do what they do; what forbids sending at that time makes it halt, as later.
    void startAt(EpochMs at);
    //! Until when it waits; nothing when it does not, or no longer.
    [[nodiscard]] std::optional<EpochMs> startsAt() const { return m_startsAt; }
    void pause(); //!< when Running or Watching: nothing is sent after this
    void resume(); //!< when Paused
    void cancel(); //!< nothing is sent after this; what was pushed is still removed

    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] qsizetype overtaken() const; //!< RedriveLanes::overtaken()
    //! Why it halted by itself; None otherwise.
    [[nodiscard]] HaltReason haltReason() const { return m_haltReason; }
    //! The error that came with it.
    [[nodiscard]] const std::optional<Error> &haltError() const { return m_haltError; }
    [[nodiscard]] const RedriveCounts &counts() const;
    //! RedriveCounts::alsoRemoved by consumer group.
    [[nodiscard]] const QMap<QString, qsizetype> &alsoRemoved() const;
    //! \a index: of RedrivePlan::letters.
    [[nodiscard]] const RedriveRow &row(qsizetype index) const;
    //! Letters a second that came to an end, over the last seconds; 0 while nothing does.
    [[nodiscard]] double rate() const;
    //! By rate(); nothing when that tells nothing.
    [[nodiscard]] std::optional<std::chrono::seconds> timeLeft() const;
    //! Until when nothing is sent because the broker asked for it or is in trouble.
    [[nodiscard]] std::chrono::milliseconds heldFor() const;
    //! How many of the canary died; of Watching and after.
    [[nodiscard]] int canaryDied() const;
    [[nodiscard]] bool finishedWithinCanary() const; //!< so there was no wait and no check
    //! The same plan for those letters that stand so now: "retry the failed ones".
    [[nodiscard]] RedrivePlan planFor(const QList<RowState> &states) const;

Q_SIGNALS:
    void stateChanged();
    //! At most once in 50 ms, and with every stateChanged(): the counts, the rate, and these rows.
    void progressed(const QList<qsizetype> &rows);

private:
    using Row = std::uint32_t;
    using Time = RedriveClock::Time;

    [[nodiscard]] qsizetype underWay() const { return counts().of(RowState::UnderWay); }
    [[nodiscard]] bool isSending() const
    {
        return m_scheduler && m_state == State::Running && !m_isChecking && !m_closing;
    }
    [[nodiscard]] bool isHeld() const { return heldFor().count() > 0; }
    [[nodiscard]] bool mayLaunch() const;
    QCoro::Task<> prepare();
    QCoro::Task<> checkBeforeSending();
    void halt(HaltReason reason, const std::optional<Error> &error = std::nullopt);
    void stopSending(State state);
    void pump();
    [[nodiscard]] int mostUnsent() const;
    [[nodiscard]] std::vector<std::shared_ptr<Action>> takeBatch();
    QCoro::Task<> launch(std::vector<std::shared_ptr<Action>> batch);
    void releaseLane(Row row);
    void onFinished(const std::vector<std::shared_ptr<Action>> &batch);
    void onVerdict(Row row, quint64 number, const Verdict &verdict);
    void onNotPrepared(Row row, const LetterRefusal &why);
    void putBack(Row row, const LetterRefusal &why = {});
    void tryAgain(Row row, const RetryDecision &ruling);
    void failParked(bool afterOutage = false);
    void end(Row row, RowState state, const LetterRefusal &why);
    void onIdle();
    QCoro::Task<> checkCanary();
    void report();
    void setAlarm();

    std::shared_ptr<RedrivePlan> m_plan; //!< shared with workers: not changed once started
    std::unique_ptr<RedriveClock> m_clock;
    Redriver m_redriver;
    std::unique_ptr<RunTally> m_tally;
    std::unique_ptr<HaltPolicy> m_policy;
    std::shared_ptr<CanaryTrial> m_canary;
    std::unique_ptr<RunScheduler> m_scheduler; //!< null until the lanes are made
    std::shared_ptr<SendWindow> m_window;
    std::shared_ptr<BatchSender> m_sender;
    std::vector<Row> m_inDoubt; //!< each holds back its lane
    QSet<Row> m_releasedEarly;
    qint64 m_run = 0;
    State m_state = State::Ready;
    State m_told = State::Ready;
    std::optional<EpochMs> m_startsAt;
    HaltReason m_haltReason = HaltReason::None;
    std::optional<Error> m_haltError;
    Time m_lastTold;
    std::optional<Time> m_alarm;
    bool m_isChecking = false;
    int m_launches = 0; //!< since the last alarm, which lets the event loop turn
    bool m_isLaunching = false; //!< one batch is prepared at a time, which keeps their order
    bool m_pumping = false;
    bool m_pumpAgain = false;
    bool m_closing = false;
};

} // namespace dlo
