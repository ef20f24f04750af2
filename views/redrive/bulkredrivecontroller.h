// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/letterlist.h"
#include "messages/list/letterstore.h"
#include "redrive/plan/runlauncher.h"
#include "redrive/verification/verification.h"
#include "views/redrive/sequencetotals.h"

#include <QObject>
#include <QPointer>

#include <optional>
#include <vector>

class QWidget;

namespace dlo {

class ConfirmationDialog;
class DecisionStore;
class Journal;
class PlanReview;
class ProgressList;
class ProgressPane;
class RunPane;
class Session;
struct SavedPlan;

/*! From "do this to all of them" to the run: asks in a PlanReview, lets the session carry the plan out, and keeps the
   progress of the runs. A connection has one run at a time, beside those that are scheduled or
   wait for a recovery. GUI thread. */
class BulkRedriveController : public QObject
{
    Q_OBJECT
public:
    //! Dialogs belong to \a window.
    BulkRedriveController(Journal &journal, QWidget *window);

    //! That the next one is asked for; runs of others go on. Closes an open question.
    void setSession(Session *session);
    [[nodiscard]] Session *session() const;
    void setNotes(DecisionStore *notes) { m_notes = notes; } //!< on failure causes, for the review; must outlive it
    [[nodiscard]] DecisionStore *notes() const { return m_notes; }
    //! The filter of the list apart from its cause, which a remembered decision is limited to.
    void setListFilter(std::function<QString()> filter) { m_listFilter = std::move(filter); }

    //! \a letters as they are listed.
    void ask(RedriveAction action, const LetterList &letters);
    //! After ask() for a replay that the user has not named: asks for a republish instead if harmlessAction() says so.
    QCoro::Task<> avoidHarmfulReplay();
    //! A plan from a file, for the session that is set; \a notice: what is to be known of where it comes from.
    void askPlan(const SavedPlan &plan, const QString &notice);
    //! Opens a review that the caller has prepared, and runs its plan like ask(). Takes ownership; deletes it unseen
    //! while a run or another question is open. \a listed: its messages, for exportRequested().
    void review(PlanReview *review, const LetterList &listed = {});
    using Recorder = std::function<void(qint64 run)>; //!< PlanReview::recorder()
    //! Saves a plan that has been confirmed, then runs it now or \a at a time.
    RedriveRunner *beginOn(Session &session, const SavedPlan &plan, std::optional<EpochMs> at = std::nullopt,
                           Recorder record = {});
    void noteSequence(const SequenceTotals &totals); //!< of runs that have ended
    [[nodiscard]] SequenceTotals sequenceOf(qint64 run) const { return m_sequences.value(run); } //!< may have no runs
    //! Gives the notes on causes, "Remember" and "Save plan" to a review that the caller opens itself.
    void equip(PlanReview *review);
    [[nodiscard]] ProgressList *progressOf(const Session *session) const; //!< null: nothing was begun there yet
    [[nodiscard]] QList<ProgressPane *> panes() const; //!< of all connections
    [[nodiscard]] bool hasOpenRun(const Session *session) const;
    //! The run and the moves of the connection that is shown.
    void showProgress();
    void showMove(const QString &queue); //!< the same, with the move out of \a queue in front
    //! Resumes an interrupted run of the connection that is shown.
    void resume(const RunKeeper::Rest &rest);
    //! "Replaying… 340 of 12,000", of the connection that is shown; empty: there is no run and no move.
    [[nodiscard]] QString line() const;
    [[nodiscard]] ProgressPane *foremost() const; //!< that line() is about; may be null
    [[nodiscard]] RunPane *current() const; //!< the latest run since the connection was opened; may be null

Q_SIGNALS:
    void lineChanged();
    void runStarted(dlo::RedriveRunner *run);
    void progressRequested(dlo::ProgressPane *pane); //!< to be shown on the History page
    void actionRequested(dlo::RedriveId action); //!< likewise
    void undoRequested(const dlo::RunRecord &run); //!< of a delete
    void moveRequested(); //!< PlanReview::moveRequested()
    //! ReviewDialog::exportRequested(), with the messages under review. Empty for a plan from a file.
    void exportRequested(const dlo::LetterList &letters);
    //! By the open question, which lives on.
    void saveRequested(dlo::PlanReview *question);

private:
    //! True when a question can be opened now; otherwise what is in the way is shown.
    bool isFree(const Session *session);
    void openQuestion(PlanReview *review, const LetterList &listed);
    void askPlanOn(Session *session, const SavedPlan &plan, const QString &notice);
    RunPane *openRun(Session &session, RedriveRunner *run, const SavedPlan &plan);
    //! \a plan: to note in the journal; nothing for a resumed run.
    QCoro::Task<void> follow(QPointer<RunPane> pane, QCoro::Task<Result<void>> launching,
                             std::optional<SavedPlan> plan);
    void askToRetry(RunPane *pane, Session *session, std::chrono::milliseconds duration);
    void followMoves();
    [[nodiscard]] ProgressList *progress() const; //!< of the session that is set
    ProgressList &ensureProgress(Session &session);

    Journal &m_journal;
    QWidget *m_window;
    DecisionStore *m_notes = nullptr;
    std::function<QString()> m_listFilter;
    QPointer<Session> m_session;
    QPointer<ConfirmationDialog> m_question;
    QPointer<PlanReview> m_replayReview; //!< of the latest ask(), until avoidHarmfulReplay()
    std::vector<QPointer<ProgressList>> m_progress; //!< one a session
    QHash<qint64, SequenceTotals> m_sequences; //!< by run
};

} // namespace dlo
