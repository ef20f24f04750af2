// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/history/runscontroller.h"

#include "base/core/displaytime.h"
#include "journal/journal.h"
#include "session/brokerkey.h"
#include "session/linkrecovery.h"
#include "session/session.h"
#include "views/common/text/sentences.h"
#include "views/review/send/questiondialog.h"
#include "views/common/text/runtexts.h"
#include "base/core/errorcode.h"
#include "views/common/text/restoretexts.h"

#include <QLocale>

#include <algorithm>
#include <memory>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

RunsController::RunsController(Journal &journal, QWidget *window)
    : QObject(window)
    , m_journal(journal)
    , m_window(window)
{ }

void RunsController::setSession(Session *session)
{
    if (session == m_session)
        return;
    if (m_question)
        m_question->reject();
    if (m_session)
        m_session->disconnect(this);
    m_session = session;
    if (session)
        connect(session, &Session::brokerChanged, this, [this] { look(m_session); });
    setInterrupted(0);
    if (session)
        look(session);
}

QCoro::Task<void> RunsController::look(QPointer<Session> session)
{
    const QPointer<RunsController> self(this);
    const auto runs = co_await m_journal.interruptedRuns();
    if (!self || !session || session != m_session || !runs)
        co_return;
    const auto ours
        = std::ranges::count_if(*runs, [&](const RunRecord &run) { return run.broker == session->broker(); });
    setInterrupted(int(ours));
    RunKeeper::sweep(&m_journal);
}

void RunsController::setInterrupted(int runs)
{
    if (std::exchange(m_interrupted, runs) != runs)
        Q_EMIT interruptedChanged();
}

//! Taken over before it is asked, so that what the question says still holds when it is answered.
QCoro::Task<void> RunsController::take(RunRecord run)
{
    if (m_taking || m_question)
        co_return;
    m_taking = true;
    const QPointer<RunsController> self(this);
    const QPointer<Journal> journal(&m_journal);
    const auto rest = co_await RunKeeper::take(journal, run.id);
    if (!self) {
        if (rest && journal)
            std::ignore = co_await journal->leaveRun(run.id);
        co_return;
    }
    m_taking = false;
    if (!rest)
        Q_EMIT failed(rest.error());
    else if (rest->plan.letters.empty()
             && rest->before.of(RowState::Unknown) == 0) // it died between its last letter and its own line
        Q_EMIT failed({.kind = ErrorKind::Conflict, .code = ErrorCode::Settled, .component = Component::Journal});
    else if (!m_session || m_session->broker() != run.broker)
        std::ignore = co_await m_journal.leaveRun(run.id);
    else
        askToResume(*rest);
}

void RunsController::askToResume(const RunKeeper::Rest &rest)
{
    const auto left = qsizetype(rest.plan.letters.size());
    const QLocale locale;
    QStringList lines{tr("Started: %1").arg(DisplayTime::dateTime(rest.run.at) + u' ' + DisplayTime::zoneName())};
    if (rest.before.matched() > 0)
        lines.append(
            tr("Before the interruption: %1.")
                .arg(runtexts::counts(rest.before, settlementOf(rest.run.broker, rest.plan.letters.anyKey()))));
    if (rest.before.of(RowState::Unknown) + rest.before.of(RowState::SentNotRemoved) > 0)
        lines.append(tr("Unknown outcomes and pending deletes are resolved first."));
    if (rest.plan.head.pace.keepOrder && rest.before.of(RowState::Unknown) > 0)
        lines.append(tr("Out of order: this may overtake messages whose outcome is still unknown."));
    lines.append(tr("Remaining: %1. The run resumes with the same changes, destination and options.")
                     .arg(locale.toString(left)));
    if (const auto at = rest.plan.head.startsAt; at > QDateTime::currentMSecsSinceEpoch())
        lines.append(
            tr("It stays scheduled for %1.").arg(DisplayTime::dateAndMinute(*at) + u' ' + DisplayTime::zoneName()));
    const bool outlastsUnlock = m_session->writeLock().hasLock()
        && (rest.plan.head.pace.retryFor || rest.plan.head.startsAt > QDateTime::currentMSecsSinceEpoch());
    if (outlastsUnlock)
        lines.append(runtexts::outlastsUnlock());
    if (rest.plan.leftOut > 0)
        lines.append(tr("The stored plan omits %Ln decrypted payload(s). Messages are skipped if their payload is "
                        "needed for sending.",
                        nullptr, int(rest.plan.leftOut)));
    auto *dialog = new QuestionDialog(
        {.name = u"goOn"_s,
         .title = tr("Resume interrupted run"),
         .subject = sentences::connection(m_session->profile()),
         .lines = lines,
         .confirm = rest.run.isRestore
             ? restoretexts::confirm(left)
             : runtexts::confirm(rest.run.action, left, settlementOf(rest.run.broker, rest.plan.letters.anyKey())),
         .whyNot = [session = m_session, action = rest.run.action] { return runtexts::whyNotRun(session, action); }},
        m_session, m_window);
    m_question = dialog;
    const auto answered = std::make_shared<bool>(false);
    connect(dialog, &ConfirmationDialog::confirmed, this, [this, rest, answered, outlastsUnlock] {
        *answered = true;
        resume(rest, outlastsUnlock);
    });
    connect(dialog, &QObject::destroyed, &m_journal, [journal = &m_journal, id = rest.run.id, answered] {
        if (!*answered)
            journal->leaveRun(id);
    });
    dialog->open();
}

//! What turns out not to have been sent goes first, so the rest is taken again after resolving.
QCoro::Task<void> RunsController::resume(RunKeeper::Rest rest, bool outlastsUnlock)
{
    if (rest.before.of(RowState::Unknown) + rest.before.of(RowState::SentNotRemoved) > 0) {
        const QPointer<RunsController> self(this);
        const QPointer<Journal> journal(&m_journal);
        const auto recovered = co_await LinkRecovery::resolve(m_session, rest.run.id);
        if (journal)
            std::ignore = co_await journal->leaveRun(rest.run.id);
        Result<RunKeeper::Rest> again = fail(recovered.error_or(closedError()));
        if (self && journal && recovered)
            again = co_await RunKeeper::take(journal, rest.run.id);
        if (!self)
            co_return;
        if (!again)
            co_return Q_EMIT failed(again.error());
        rest = *std::move(again);
    }
    const QPointer<RunsController> self(this);
    Broker *broker = m_session ? m_session->client() : nullptr;
    auto whole = co_await RunKeeper::withReturned(&m_journal, broker, rest);
    if (!self)
        co_return;
    if (!whole)
        co_return Q_EMIT failed(whole.error());
    rest = *std::move(whole);
    rest.plan.outlastsUnlock = outlastsUnlock;
    setInterrupted(std::max(0, m_interrupted - 1));
    if (rest.plan.letters.empty())
        m_journal.leaveRun(rest.run.id);
    else
        Q_EMIT resumeRequested(rest);
}

void RunsController::askToGiveUp(const RunRecord &run)
{
    if (m_question)
        return;
    auto *dialog = new QuestionDialog(
        {.name = u"giveUp"_s,
         .title = tr("Abandon interrupted run"),
         .subject = runtexts::title(run.action, run.counts.matched(), settlementOf(run.broker, run.firstLetter)),
         .lines = {tr("The remaining messages are not processed and stay where they are."),
                   tr("Completed actions are not undone. Actions with an unknown outcome stay open."),
                   tr("Only the journal is updated. No request is sent to the broker.")},
         .confirm = tr("&Abandon run")},
        m_session, m_window);
    m_question = dialog;
    connect(dialog, &ConfirmationDialog::confirmed, this, [this, run] { giveUp(run); });
    dialog->open();
}

QCoro::Task<void> RunsController::giveUp(RunRecord run)
{
    const QPointer<RunsController> self(this);
    const auto given = co_await RunKeeper::giveUp(&m_journal, run.id);
    if (self && !given)
        Q_EMIT failed(given.error());
    else if (self && m_session && m_session->broker() == run.broker)
        setInterrupted(std::max(0, m_interrupted - 1));
}

} // namespace dlo
