// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/reopencontroller.h"

#include "triage/workspace/workspace.h"
#include "views/messages/list/letterspane.h"
#include "views/messages/list/lettertableview.h"
#include "views/review/send/questiondialog.h"
#include "views/common/windowactions.h"
#include "views/review/send/reopenprogress.h"

#include <QAction>

using namespace Qt::StringLiterals;

namespace dlo {

ReopenController::ReopenController(QAction *action, Workspace &workspace, LettersPane &letters, QWidget *window)
    : SessionController(window)
    , m_action(action)
    , m_letters(letters)
    , m_window(window)
{
    connect(action, &QAction::triggered, this, &ReopenController::ask);
    connect(&letters, &LettersPane::shownChanged, this, &ReopenController::updateUi);
    follow(workspace);
}

void ReopenController::updateUi()
{
    m_action->setVisible(m_session && m_session->client() && m_session->client()->reopener());
    WindowActions::permit(m_action, whyNot());
}

QString ReopenController::whyNot() const
{
    if (const Reason reason = m_session ? m_session->policy().mayReopen().reason : Reason::NotProbed;
        reason != Reason::None)
        return sentences::whyNot(reason);
    if (m_running)
        return sentences::whyNot(Reason::Busy);
    // Of several, those that are open already are counted in the result.
    const LetterTableView *table = m_letters.table();
    const int selected = table->selectedCount();
    if (selected == 0 || m_session->loader().query().range.states == StateFilter::Open
        || (selected == 1 && table->selectedLetters().front().handling().isOpen()))
        return tr("Select handled messages. The list shows them under “Handled” and “All”.");
    return {};
}

void ReopenController::ask()
{
    if (!whyNot().isEmpty())
        return;
    const LetterList letters = m_letters.table()->selectedLetters();
    const auto guard = [session = m_session] {
        return sentences::whyNot(session ? session->policy().mayReopen().reason : Reason::NotProbed);
    };
    auto *dialog = new QuestionDialog(
        {.name = u"reopen"_s,
         .title = tr("Reopen %Ln message(s)", nullptr, int(letters.size())),
         .subject = sentences::connection(m_session->profile()),
         .lines = {tr("Reopened messages count towards the DLQ depth again and can be redriven or discarded."),
                   tr("Copies that were already sent stay where they are, so another redrive creates duplicates.")},
         .confirm = tr("&Reopen %Ln message(s)", nullptr, int(letters.size())),
         .whyNot = guard},
        m_session, m_window); // deletes itself when closed
    connect(dialog, &ConfirmationDialog::confirmed, this,
            [this, session = m_session, letters] { reopen(session, letters); });
    dialog->open();
}

QCoro::Task<void> ReopenController::reopen(QPointer<Session> session, LetterList letters)
{
    if (!session)
        co_return;
    const QPointer self(this);
    const auto keyAt = [letters](size_t at) { return letters[at].key(); };
    m_running = true;
    updateUi();
    const auto [kind, message]
        = co_await reopenWithProgress(session, letters.size(), keyAt, Reopening::AnyMark, m_window);
    if (!self)
        co_return;
    m_running = false;
    updateUi();
    Q_EMIT notified(kind, message);
}

} // namespace dlo
