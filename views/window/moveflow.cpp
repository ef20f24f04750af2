// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/moveflow.h"

#include "session/session.h"
#include "views/redrive/movedialog.h"
#include "views/redrive/policydialog.h"
#include "views/window/windowactions.h"

#include <QAction>

namespace dlo {

MoveFlow::MoveFlow(const WindowActions &actions, QWidget *window)
    : QObject(window)
    , m_move(actions.moveAll)
    , m_policy(actions.redrivePolicy)
    , m_window(window)
{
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

void MoveFlow::reflect()
{
    if (!m_session) {
        WindowActions::permit(m_move, tr("No connection is open."));
        WindowActions::permit(m_policy, tr("No connection is open."));
        return;
    }
    // One that is under way can be looked at, whatever may be begun.
    WindowActions::permit(m_move,
                          m_session->moves().isRunning(queue()) ? QString() : MoveDialog::whyNot(*m_session, queue()));
    const auto able = m_session->info().capabilities.can(Ability::SetPolicy);
    WindowActions::permit(m_policy, sentences::whyNot(able.reason));
}

void MoveFlow::open()
{
    if (!m_session || m_dialog || queue().isEmpty())
        return;
    if (m_session->moves().isRunning(queue())) {
        Q_EMIT progressRequested(queue());
        return;
    }
    m_session->moves().look(queue());
    m_dialog = new MoveDialog(queue(), m_session, m_window); // deletes itself when closed
    connect(m_dialog, &MoveDialog::exportRequested, this, &MoveFlow::exportRequested);
    connect(m_dialog, &CarefulDialog::confirmed, this, [this, dialog = m_dialog.get()] { move(dialog->request()); });
    m_dialog->open();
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
    if (done && session == m_session) {
        Q_EMIT started();
        if (verdict.move && verdict.move->joined) // not the redrive that was asked for, which the dialog explains
            Q_EMIT progressRequested(from);
        co_return;
    }
    Q_EMIT told(done                                     ? Banner::Kind::Success
                    : verdict.outcome == Outcome::Failed ? Banner::Kind::Error
                                                         : Banner::Kind::Warning,
                sentences::ofVerdict(verdict));
}

} // namespace dlo
