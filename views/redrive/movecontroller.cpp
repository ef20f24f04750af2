// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/movecontroller.h"

#include "views/redrive/movedialog.h"
#include "views/common/windowactions.h"
#include "views/redrive/purgecontroller.h"

#include <QAction>

namespace dlo {

MoveController::MoveController(const WindowActions &actions, QWidget *window)
    : SessionController(window)
    , m_move(actions.moveAll)
    , m_window(window)
{
    connect(m_move, &QAction::triggered, this, &MoveController::open);
    updateUi();
}

void MoveController::sessionChanged()
{
    if (m_dialog)
        m_dialog->reject();
}

void MoveController::updateUi()
{
    if (!m_session) {
        WindowActions::permit(m_move, tr("No connection is open."));
        return;
    }
    // One that is under way can be looked at, whatever may be begun.
    WindowActions::permit(m_move,
                          m_session->moves().isRunning(queue()) ? QString() : MoveDialog::whyNot(*m_session, queue()));
}

void MoveController::open()
{
    if (!m_session || m_dialog || queue().isEmpty())
        return;
    if (m_session->moves().isRunning(queue())) {
        Q_EMIT progressRequested(queue());
        return;
    }
    m_session->moves().look(queue());
    m_dialog = new MoveDialog(queue(), m_session, m_window); // deletes itself when closed
    connect(m_dialog, &MoveDialog::exportRequested, this, &MoveController::exportRequested);
    connect(m_dialog, &ConfirmationDialog::confirmed, this,
            [this, dialog = m_dialog.get()] { move(dialog->request()); });
    m_dialog->open();
}

QCoro::Task<void> MoveController::move(MoveRequest request)
{
    const QPointer<MoveController> self(this);
    const QPointer<Session> session(m_session);
    if (!session)
        co_return;
    const QString from = request.queue;
    const auto verdict = co_await session->redriver().moveAll(std::move(request));
    if (!self)
        co_return;
    if (verdict.outcome == Outcome::Done && session == m_session) {
        Q_EMIT started();
        if (verdict.move && verdict.move->joined) // not the redrive that was asked for, which the dialog explains
            Q_EMIT progressRequested(from);
        co_return;
    }
    Q_EMIT notified(bannerKindOfQueueAction(verdict.outcome), sentences::ofVerdict(verdict));
}

} // namespace dlo
