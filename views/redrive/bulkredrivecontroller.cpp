// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/bulkredrivecontroller.h"

#include "redrive/plan/methodchoice.h"
#include "redrive/plan/savedplan.h"
#include "redrive/preflight/plancheck.h"
#include "session/session.h"
#include "session/startcheck.h"
#include "views/redrive/movedialog.h"
#include "views/review/planreview.h"
#include "views/redrive/runpane.h"
#include "views/review/send/causenotesview.h"
#include "views/review/send/questiondialog.h"
#include "views/review/send/reviewdialog.h"
#include "views/common/text/runtexts.h"
#include "views/redrive/progresslist.h"
#include "views/redrive/movepane.h"
#include "triage/history/redrivesummary.h"
#include "views/review/rememberform.h"

#include <QCheckBox>
#include <QWidget>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

void checkAtStart(RunLauncher &launcher, Session &session, RunPane *pane)
{
    QObject::connect(new StartCheck(launcher.runner(), session), &StartCheck::ended, pane,
                     [&launcher, pane](const PlanCheck &check) {
                         pane->showCheck(check);
                         if (check.state() == PlanCheck::State::Finished)
                             launcher.keeper().addSkipped(check.leftOutCount());
                     });
}

RunLauncher::MakeRunner runnerMaker(Session &session)
{
    return std::bind_front(&RunRegistry::make, &session.runs());
}

} // namespace

BulkRedriveController::BulkRedriveController(Journal &journal, QWidget *window)
    : QObject(window)
    , m_journal(journal)
    , m_window(window)
{ }

void BulkRedriveController::setSession(Session *session)
{
    if (m_session == session)
        return;
    if (m_question)
        m_question->reject();
    m_session = session;
    if (session)
        connect(&session->moves(), &MoveWatch::changed, this, &BulkRedriveController::followMoves,
                Qt::UniqueConnection);
    followMoves();
    Q_EMIT lineChanged();
}

Session *BulkRedriveController::session() const
{
    return m_session;
}

void BulkRedriveController::ask(RedriveAction action, const LetterList &letters)
{
    if (letters.empty() || !isFree(m_session))
        return;
    auto *review = new PlanReview(PlanChoices{.action = action}, PlannedLetters::of(letters), m_session, m_window);
    QStringList notices;
    if (action != RedriveAction::Push && m_session->loader().canHaveMore())
        notices.append(tr("The list is not fully loaded. The broker may have more dead letters."));
    const auto &listed = m_session->letters();
    if (action != RedriveAction::Remove
        && std::ranges::any_of(listed.drafts(), [&](const LetterKey &key) { return listed.store().find(key) >= 0; }))
        notices.append(tr("Your drafts are not sent."));
    review->dialog()->setNotice(notices.join(u' '));
    const QString queue = letters.front().queue();
    if (action == RedriveAction::Republish && m_session->policy().hasDlqs()
        && m_session->loader().query().queue == queue && m_session->policy().mayMoveAll(queue)
        && MoveDialog::whyNotMarked(*m_session, queue).isEmpty())
        review->offerServerRedrive();
    m_replayReview = action == RedriveAction::Replay ? review : nullptr;
    openQuestion(review, letters);
}

QCoro::Task<> BulkRedriveController::avoidHarmfulReplay()
{
    const QPointer<PlanReview> review = std::exchange(m_replayReview, nullptr);
    if (!review || !m_session || !m_session->client())
        co_return;
    auto choosing = harmlessAction({}, review->draft().selected().letters, m_session->client(),
                                   m_session->runs().keySource(), {&m_journal, m_session->broker()});
    const RedriveAction action = co_await choosing;
    if (!review || !review->dialog()->isVisible() || action == RedriveAction::Replay)
        co_return;
    review->dialog()->reject();
    Q_EMIT review->dialog()->switchRequested(action);
}

void BulkRedriveController::askPlan(const SavedPlan &plan, const QString &notice)
{
    askPlanOn(m_session, plan, notice);
}

void BulkRedriveController::askPlanOn(Session *session, const SavedPlan &plan, const QString &notice)
{
    if (plan.letters.empty() || !isFree(session))
        return;
    auto *review = new PlanReview(plan, session, m_window);
    review->dialog()->setNotice(notice);
    openQuestion(review, {});
}

void BulkRedriveController::review(PlanReview *review, const LetterList &listed)
{
    if (isFree(m_session))
        openQuestion(review, listed);
    else
        review->dialog()->deleteLater();
}

bool BulkRedriveController::isFree(const Session *session)
{
    if (!session || m_question)
        return false;
    if (!hasOpenRun(session))
        return true;
    Q_EMIT progressRequested(progressOf(session)->blockingRun()); // that one first
    return false;
}

bool BulkRedriveController::hasOpenRun(const Session *session) const
{
    const ProgressList *list = progressOf(session);
    return list && list->blockingRun();
}

void BulkRedriveController::noteSequence(const SequenceTotals &totals)
{
    for (const qint64 run : totals.runs)
        m_sequences.insert(run, totals);
    Q_EMIT lineChanged();
}

void BulkRedriveController::equip(PlanReview *review)
{
    review->dialog()->causes().setNotes(m_notes);
    const bool isOfList = m_listFilter && review->draft().selected().letters.isFromList();
    review->rememberForm()->offer(m_notes, isOfList ? m_listFilter() : QString());
    connect(review, &PlanReview::saveRequested, this, [this, review] { Q_EMIT saveRequested(review); });
}

//! It deletes itself when it is closed.
void BulkRedriveController::openQuestion(PlanReview *review, const LetterList &listed)
{
    ReviewDialog *dialog = review->dialog();
    m_question = dialog;
    equip(review);
    connect(review, &PlanReview::moveRequested, this, &BulkRedriveController::moveRequested);
    connect(review, &PlanReview::replacementRequested, this, [this, review](const SavedPlan &plan) {
        m_question = nullptr;
        askPlanOn(review->session(), plan, {});
    });
    connect(dialog, &ReviewDialog::switchRequested, this, [this, review, listed](RedriveAction other) {
        const bool remembers = review->rememberForm() && review->rememberForm()->box().isChecked();
        m_question = nullptr;
        ask(other, listed);
        if (const auto *form = m_question ? m_question->findChild<RememberForm *>() : nullptr; form && remembers)
            form->box().setChecked(true);
    });
    connect(dialog, &ReviewDialog::exportRequested, this, [this, listed] { Q_EMIT exportRequested(listed); });
    connect(dialog, &ConfirmationDialog::confirmed, this, [this, review] {
        if (Session *session = review->session())
            beginOn(*session, review->confirmedPlan(), review->startsAt(), review->recorder());
    });
    dialog->open();
}

RedriveRunner *BulkRedriveController::beginOn(Session &session, const SavedPlan &plan, std::optional<EpochMs> at,
                                              Recorder record)
{
    auto *launcher = RunLauncher::create(plan, runnerMaker(session), m_journal, RunKeeper::Attended::Yes);
    auto *pane = openRun(session, &launcher->runner(), plan);
    launcher->keeper().addSkipped(plan.skipped);
    pane->addLeftOut(plan.skipped);
    if (at)
        checkAtStart(*launcher, session, pane);
    launcher->setRecorder(std::move(record));
    follow(pane, launcher->launch(at), plan);
    return &launcher->runner();
}

void BulkRedriveController::resume(const RunKeeper::Rest &rest)
{
    if (!m_session || m_session->broker() != rest.run.broker || hasOpenRun(m_session)) {
        m_journal.leaveRun(rest.run.id);
        return showProgress(); // that one first
    }
    auto *launcher = RunLauncher::create(rest, runnerMaker(*m_session), m_journal, RunKeeper::Attended::Yes);
    auto *pane = openRun(*m_session, &launcher->runner(), rest.plan);
    pane->setEarlier(rest.before);
    connect(&launcher->runner(), &RedriveRunner::progressed, pane,
            [pane, launcher] { pane->setEarlier(launcher->keeper().before()); });
    checkAtStart(*launcher, *m_session, pane);
    follow(pane, launcher->launch(rest.plan.head.startsAt), std::nullopt);
}

RunPane *BulkRedriveController::openRun(Session &session, RedriveRunner *run, const SavedPlan &plan)
{
    if (plan.outlastsUnlock)
        session.writeLock().exempt(run->redriver());
    auto *pane = new RunPane(run, m_window);
    pane->setJournal(m_journal);
    connect(pane, &QObject::destroyed, run, &QObject::deleteLater);
    connect(pane, &RunPane::againRequested, this, [this, pane, plan, owner = QPointer(&session)] {
        if (!pane->run())
            return;
        SavedPlan failed = plan;
        failed.letters = pane->run()->planFor({RowState::Failed}).letters;
        askPlanOn(owner, failed, tr("The failed attempts changed nothing."));
    });
    connect(pane, &RunPane::retryRequested, &session,
            [this, pane, &session](std::chrono::milliseconds duration) { askToRetry(pane, &session, duration); });
    ensureProgress(session).addRun(pane);
    Q_EMIT runStarted(run);
    return pane;
}

void BulkRedriveController::askToRetry(RunPane *pane, Session *session, std::chrono::milliseconds duration)
{
    RedriveRunner *run = pane->run();
    if (!session->writeLock().hasLock())
        return run->retryFor(duration);
    auto *question = new QuestionDialog(
        {.name = u"retry"_s,
         .title = tr("Redrive when it recovers"),
         .subject = sentences::connection(session->profile()),
         .lines = {tr("The run tries one message at growing intervals, and continues when that succeeds."),
                   runtexts::outlastsUnlock()},
         .confirm = tr("&Allow"),
         .whyNot
         = [owner = QPointer(session), action = run->plan().action] { return runtexts::whyNotRun(owner, action); }},
        session, pane);
    connect(question, &ConfirmationDialog::confirmed, run, [run, session, duration] {
        if (run->mayRetry())
            session->writeLock().exempt(run->redriver());
        run->retryFor(duration);
    });
    question->open();
}

QCoro::Task<void> BulkRedriveController::follow(QPointer<RunPane> pane, QCoro::Task<Result<void>> launching,
                                                std::optional<SavedPlan> plan)
{
    const QPointer journal(&m_journal);
    const auto launched = co_await launching;
    if (launched && plan && pane && pane->run())
        redrivesummary::storeNote(journal, pane->run()->run(), *std::move(plan));
    if (launched || !pane || !pane->run() || pane->run()->state() != RedriveRunner::State::Ready)
        co_return;
    pane->run()->cancel();
    pane->say(runtexts::notBegun(launched.error()));
}

ProgressList *BulkRedriveController::progress() const
{
    return progressOf(m_session);
}

ProgressList *BulkRedriveController::progressOf(const Session *session) const
{
    for (const auto &list : m_progress) {
        if (list && session && list->session() == session)
            return list;
    }
    return nullptr;
}

ProgressList &BulkRedriveController::ensureProgress(Session &session)
{
    if (auto *list = progressOf(&session))
        return *list;
    auto *list = new ProgressList(&session, m_window);
    connect(list, &ProgressList::lineChanged, this, &BulkRedriveController::lineChanged);
    connect(list, &QObject::destroyed, this, &BulkRedriveController::lineChanged, Qt::QueuedConnection);
    std::erase(m_progress, nullptr);
    m_progress.emplace_back(list);
    return *list;
}

RunPane *BulkRedriveController::current() const
{
    return progress() ? progress()->run() : nullptr;
}

void BulkRedriveController::followMoves()
{
    if (m_session && !m_session->moves().tasks().empty())
        ensureProgress(*m_session).addMoves();
}

void BulkRedriveController::showProgress()
{
    if (ProgressPane *pane = foremost())
        Q_EMIT progressRequested(pane);
}

void BulkRedriveController::showMove(const QString &queue)
{
    if (MovePane *pane = progress() ? progress()->moveOf(queue) : nullptr)
        Q_EMIT progressRequested(pane);
    else
        showProgress();
}

QList<ProgressPane *> BulkRedriveController::panes() const
{
    QList<ProgressPane *> all;
    for (const auto &list : m_progress) {
        if (list)
            all += list->panes();
    }
    return all;
}

ProgressPane *BulkRedriveController::foremost() const
{
    return progress() ? progress()->foremost() : nullptr;
}

QString BulkRedriveController::line() const
{
    return progress() ? progress()->line() : QString();
}

} // namespace dlo
