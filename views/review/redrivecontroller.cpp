// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/redrivecontroller.h"

#include "session/session.h"
#include "views/common/text/sentences.h"
#include "views/review/planreview.h"
#include "views/review/send/causenotesview.h"
#include "views/review/send/reviewdialog.h"
#include "views/common/text/entrytexts.h"
#include "views/review/send/questiondialog.h"

using namespace Qt::StringLiterals;

namespace dlo {

RedriveController::RedriveController(QWidget *window)
    : QObject(window)
    , m_window(window)
{ }

void RedriveController::setSession(Session *session)
{
    if (m_session == session)
        return;
    if (m_dialog)
        m_dialog->reject();
    m_session = session;
}

bool RedriveController::isAsking() const
{
    return m_dialog && m_dialog->isVisible(); // a closed one lives until the event loop turns
}

void RedriveController::askToSend(const SendPlan &plan, const DeadLetter &row)
{
    if (!m_session || isAsking())
        return;
    const auto *review = new PlanReview(plan, row, m_settings, m_session, m_window);
    ReviewDialog *dialog = review->dialog(); // deletes itself and the review when closed
    dialog->causes().setNotes(m_notes);
    connect(dialog, &ReviewDialog::confirmed, this, [this, review] {
        const RedriveRequest request = review->confirmedRequest();
        if (m_session)
            follow(m_session->redriver().execute(request), request.letter.key(), request.payload, request.headers);
    });
    connect(dialog, &ReviewDialog::switchRequested, this, &RedriveController::switchRequested);
    connect(dialog, &ReviewDialog::exportRequested, this, &RedriveController::exportRequested);
    m_dialog = dialog;
    dialog->open();
}

void RedriveController::askToDelete(const DeadLetter &shown, const DeadLetter &row)
{
    askToSend({.action = RedriveAction::Remove, .letter = shown}, row);
}

ConfirmationDialog *RedriveController::ask(const CarefulQuestion &question)
{
    auto *dialog = new QuestionDialog(question, m_session, m_window); // deletes itself when closed
    m_dialog = dialog;
    dialog->open();
    return dialog;
}

void RedriveController::askToResolve(const JournalEntry &entry)
{
    if (!m_session || isAsking())
        return;
    const bool mayResend = m_session->info().capabilities.deduplication != Deduplication::None;
    const auto *dialog = ask(
        {.name = u"resolve"_s,
         .title = tr("Resolve unknown outcome"),
         .subject = tr("%1: %2").arg(entrytexts::action(entry), entrytexts::letterNameIn(m_session, entry.letter)),
         .lines = entrytexts::findingOut(entry, mayResend),
         .confirm = tr("&Resolve"),
         .whyNot = [this, key = entry.letter] { return entrytexts::whyNotFindOut(m_session, key); }});
    connect(dialog, &ConfirmationDialog::confirmed, this, [this, entry] {
        if (m_session)
            follow(m_session->redriver().resolve(entry), entry.letter);
    });
}

void RedriveController::askToSettle(const JournalEntry &entry, bool happened)
{
    if (!m_session || isAsking())
        return;
    const bool removal = entry.action == RedriveAction::Remove;
    auto confirm = happened ? tr("Mark as &sent") : tr("Mark as &not sent");
    if (entry.action == RedriveAction::Purge)
        confirm = happened ? tr("Mark as &purged") : tr("Mark as &not purged");
    else if (entry.action == RedriveAction::MoveAll)
        confirm = happened ? tr("Mark as &started") : tr("Mark as &not started");
    else if (removal)
        confirm = happened ? tr("Mark as &deleted") : tr("Mark as &not deleted");
    else if (isKnownSent(entry))
        confirm = tr("Mark as &handled");
    const auto busy = [this, key = entry.letter] {
        return m_session && m_session->redriver().isBusy(key) ? sentences::whyNot(Reason::Busy) : QString();
    };
    const auto *dialog = ask(
        {.name = u"settle"_s,
         .title = tr("Set outcome manually"),
         .subject = tr("%1: %2").arg(entrytexts::action(entry), entrytexts::letterNameIn(m_session, entry.letter)),
         .lines = entrytexts::settling(entry, happened),
         .confirm = confirm,
         .whyNot = busy});
    connect(dialog, &ConfirmationDialog::confirmed, this, [this, entry, happened] {
        if (m_session)
            follow(m_session->redriver().settle(entry, happened), entry.letter);
    });
}

QCoro::Task<> RedriveController::follow(QCoro::Task<Verdict> task, LetterKey letter, QByteArray payload,
                                        std::optional<std::vector<Header>> headers)
{
    const QPointer self(this);
    const QString connection = m_session->profile().id;
    Q_EMIT begun(letter, payload, headers);
    const auto verdict = co_await std::move(task);
    if (self)
        Q_EMIT ended(verdict, connection);
}

} // namespace dlo
