// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/moveflow.h"

#include "session/session.h"
#include "views/redrive/movedialog.h"
#include "views/redrive/moveprogressdialog.h"
#include "views/redrive/policydialog.h"
#include "views/window/windowactions.h"
#include "views/redrive/movetexts.h"

#include <QAction>
#include <QToolButton>

namespace dlo {

MoveFlow::MoveFlow(const WindowActions &actions, QWidget *window)
    : QObject(window)
    , m_move(actions.moveAll)
    , m_policy(actions.redrivePolicy)
    , m_window(window)
    , m_line(new QToolButton(window))
{
    m_line->setObjectName(QStringLiteral("moveLine"));
    m_line->setAutoRaise(true);
    m_line->setToolTip(tr("Show how far the broker's move is"));
    connect(m_line, &QToolButton::clicked, this, [this] { showProgress(queue()); });
    connect(m_move, &QAction::triggered, this, &MoveFlow::open);
    connect(m_policy, &QAction::triggered, this, &MoveFlow::openPolicy);
    reflect();
}

void MoveFlow::setSession(Session *session)
{
    if (m_session == session)
        return reflect();
    if (m_dialog)
        m_dialog->reject();
    if (m_progress)
        m_progress->reject();
    if (m_policyDialog)
        m_policyDialog->reject();
    if (m_session) {
        disconnect(m_session, nullptr, this, nullptr);
        disconnect(&m_session->loader(), nullptr, this, nullptr);
    }
    m_session = session;
    if (session) {
        connect(session, &Session::permissionsChanged, this, &MoveFlow::reflect);
        connect(session, &Session::dataChanged, this, &MoveFlow::reflect);
        connect(&session->loader(), &LetterLoader::changed, this, &MoveFlow::reflect);
    }
    reflect();
}

QString MoveFlow::queue() const
{
    return m_session ? m_session->loader().query().queue.value_or(QString()) : QString();
}

QWidget *MoveFlow::line() const
{
    return m_line;
}

void MoveFlow::reflect()
{
    const auto task = m_session ? m_session->moves().task(queue()) : std::nullopt;
    m_line->setText(task ? movetexts::progress(*task) : QString());
    m_line->setVisible(task.has_value());
    if (!m_session) {
        WindowActions::permit(m_move, tr("No connection is open."));
        WindowActions::permit(m_policy, tr("No connection is open."));
        return;
    }
    // One that is under way can be looked at, whatever may be begun.
    WindowActions::permit(m_move, task ? QString() : MoveDialog::whyNot(*m_session, queue()));
    const auto able = m_session->info().capabilities.can(Ability::SetPolicy);
    WindowActions::permit(m_policy, sentences::whyNot(able.reason));
}

void MoveFlow::open()
{
    if (!m_session || m_dialog || queue().isEmpty())
        return;
    if (m_session->moves().isRunning(queue()))
        return showProgress(queue());
    m_session->moves().look(queue());
    m_dialog = new MoveDialog(queue(), m_session, m_window); // deletes itself when closed
    connect(m_dialog, &CarefulDialog::confirmed, this, [this, dialog = m_dialog.get()] { move(dialog->request()); });
    m_dialog->open();
}

void MoveFlow::showProgress(const QString &queue)
{
    if (m_progress && m_progress->queue() == queue) {
        m_progress->raise();
        m_progress->activateWindow();
        return;
    }
    if (m_progress)
        m_progress->reject();
    m_progress = new MoveProgressDialog(queue, m_session, m_window);
    m_progress->show();
}

void MoveFlow::openPolicy()
{
    if (!m_session || m_policyDialog)
        return;
    m_policyDialog = new PolicyDialog(queue(), m_session, m_window);
    m_policyDialog->open();
}

QCoro::Task<void> MoveFlow::move(MoveRequest request)
{
    const QPointer<MoveFlow> self(this);
    const QPointer<Session> session(m_session);
    if (!session)
        co_return;
    const QString from = request.queue;
    const auto verdict = co_await session->redriver().moveAll(std::move(request));
    if (!self)
        co_return;
    const bool done = verdict.outcome == Outcome::Done;
    Q_EMIT told(done                                     ? Banner::Kind::Success
                    : verdict.outcome == Outcome::Failed ? Banner::Kind::Error
                                                         : Banner::Kind::Warning,
                sentences::ofVerdict(verdict));
    if (done && session == m_session)
        showProgress(from);
}

} // namespace dlo
