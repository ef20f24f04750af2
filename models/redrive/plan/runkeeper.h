// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plan/savedplan.h"
#include "journal/journal.h"

#include <QCoroTask>
#include <QObject>
#include <QPointer>
#include <QTimer>

namespace dlo {

class RedriveRunner;

/*! Writes down what a run is to do and how far it is, so that it can be gone on with when its process has died: the
   plan as a file beside the journal, a row in the journal (RunRecord), and in each entry the run's number. The file is
   removed when nothing of the run waits any more. Belongs to the run. For the window and the command line alike. GUI
   thread. */
class RunKeeper : public QObject
{
    Q_OBJECT
public:
    //! What is left of an interrupted run.
    struct Rest
    {
        RunRecord run = {}; //!< taken over
        SavedPlan plan = {}; //!< of the letters on which nothing was done, or for certain nothing happened
        RedriveCounts before = {}; //!< of the others; those in doubt are Unknown, or SentNotRemoved
        QHash<LetterKey, int> deferred = {}; //!< how many are SentNotRemoved, by address
    };
    //! What a run is that halted or was stopped.
    enum class Attended : std::uint8_t
    {
        Yes, //!< somebody may resume it when it is paused; when it is cancelled it is given up
        No, //!< its process ends, and it is left to be gone on with: settle()
    };

    //! What the rest of a paced run does with its copies that have failed again.
    enum class Returned : std::uint8_t
    {
        SendAgain,
        Leave,
    };

    //! \a record: who runs it where; the rest is filled in here. \a run is not started.
    RunKeeper(RedriveRunner *run, Journal &journal, RunRecord record, Attended attended = Attended::Yes);

    /*! Before the run is started. When it fails nothing was kept, and the run should not be started: what it did could
        not be told from what it did not after a crash. Codes of Journal::ready() and of writePlan(); Conflict
       "being-purged": a purge of its letters is under way. The kept plan never holds decrypted payloads. When the
       change contains decrypted values no plan is kept at all: the run is journalled, but cannot be resumed after a
       crash. */
    QCoro::Task<Result<void>> begin(SavedPlan plan);
    //! The same for what goes on: \a rest as take() gave it.
    void goOn(const Rest &rest);
    //! For a run that nobody attends, when it is under way no more: writes down how it ended, or that something of it
    //! waits. The run's number is written and known from begin() on.
    QCoro::Task<Result<void>> settle();
    //! Counts \a messages that a check has kept out of the run as skipped.
    void addSkipped(qsizetype messages) { m_skipped += messages; }
    //! The run will not be started: leaves it to be resumed, whatever becomes of the runner.
    void leave();
    //! Messages are left, or the run was interrupted and some may turn out not to have been sent.
    [[nodiscard]] bool hasRest() const;
    [[nodiscard]] qint64 id() const { return m_record.id; }
    [[nodiscard]] RedriveCounts counts() const; //!< of the whole, also of what had ended before goOn()
    [[nodiscard]] const RedriveCounts &before() const { return m_before; } //!< changes when a deferred delete completes

    /*! Takes over an interrupted run and reads what is left of it: no letters, when nothing is; then it is Ended now
        and not held any more, unless an outcome is still unknown. Conflict "claimed" (another process works on it),
       "settled" (it has ended before, or there is none), "run-not-kept" (see begin(); 0.1.0 also kept no large plans),
       "order-in-doubt" (RunOptions::stopPartition, and letters wait behind one of unknown outcome); the codes of
       PlanFault when the plan's file cannot be read. After an error it is as it was. */
    static QCoro::Task<Result<Rest>> take(QPointer<Journal> journal, qint64 id, Returned copies = Returned::SendAgain);
    //! If \a rest is paced: searches for the copies that it has not seen return, and puts all that have failed again in
    //! the places of their originals.
    static QCoro::Task<Result<Rest>> withReturned(QPointer<Journal> journal, QPointer<Broker> broker, Rest rest);
    //! Ends an interrupted run for good; its letters are left as they are. Conflict as take().
    static QCoro::Task<Result<void>> giveUp(QPointer<Journal> journal, qint64 id);

    //! Removes plans of a day ago and more that no run needs: their process died before its run began. The folder is
    //! read on a worker.
    static QCoro::Task<void> sweep(QPointer<Journal> journal);

    static constexpr std::chrono::seconds notePace{5};

private:
    static QCoro::Task<Result<void>> close(QPointer<Journal> journal, RunRecord record, RunRecord::State state,
                                           RedriveCounts counts);
    void follow();
    void note();
    void end(RunRecord::State state);

    QPointer<RedriveRunner> m_run;
    QPointer<Journal> m_journal;
    RunRecord m_record;
    RedriveCounts m_before;
    qsizetype m_skipped = 0;
    Attended m_attended;
    QTimer m_pace;
    QMetaObject::Connection m_leaving;
    bool m_ended = false;
};

} // namespace dlo
