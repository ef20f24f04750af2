// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/list/reopencontroller.h"

#include "session/reopening.h"
#include "session/workspace.h"
#include "views/list/letterspane.h"
#include "views/list/lettertableview.h"
#include "views/send/questiondialog.h"
#include "views/common/windowactions.h"

#include <QProgressDialog>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

sentences::Message reopenResult(const ReopenReport &report)
{
    QStringList parts{ReopenController::tr("%Ln message(s) reopened", nullptr, int(report.reopened))};
    const std::pair<qint64, QString> others[] = {{report.alreadyOpen, ReopenController::tr("%1 already open")},
                                                 {report.gone, ReopenController::tr("%1 no longer in DLQ")},
                                                 {report.failed, ReopenController::tr("%1 failed")},
                                                 {report.unknown, ReopenController::tr("%1 unknown")},
                                                 {report.notStarted, ReopenController::tr("%1 not started")}};
    for (const auto &[count, text] : others) {
        if (count > 0)
            parts.append(text.arg(QLocale().toString(count)));
    }
    auto message = report.error ? sentences::ofError(*report.error) : sentences::Message();
    message.what = (parts.join(u" · "_s) + u". "_s + message.what).trimmed();
    return message;
}

} // namespace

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
    const QPointer progress(
        new QProgressDialog(tr("Reopening messages…"), tr("Stop"), 0, int(letters.size()), m_window));
    progress->setMinimumDuration(500);
    const auto keyAt = [letters](size_t at) { return letters[at].key(); };
    const auto proceed = [session, progress](size_t done) {
        if (!session || !progress || progress->wasCanceled())
            return false;
        progress->setValue(int(done));
        return bool(session->policy().mayReopen());
    };
    m_running = true;
    updateUi();
    const ReopenReport report = co_await reopenLetters(session->client(), letters.size(), keyAt, proceed);
    delete progress;
    if (session)
        session->listUpdater().noteReopened();
    if (!self)
        co_return;
    m_running = false;
    updateUi();
    Q_EMIT notified(report.isComplete() ? Banner::Kind::Success : Banner::Kind::Warning, reopenResult(report));
}

} // namespace dlo
