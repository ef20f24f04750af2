// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/purgecontroller.h"

#include "views/common/text/visibletext.h"
#include "views/redrive/purgedialog.h"
#include "views/messages/export/exportcontroller.h"
#include "views/common/windowactions.h"

#include <QAction>

namespace dlo {

Banner::Kind bannerKindOfQueueAction(Outcome outcome)
{
    if (outcome == Outcome::Done)
        return Banner::Kind::Success;
    return outcome == Outcome::Failed ? Banner::Kind::Error : Banner::Kind::Warning;
}

PurgeController::PurgeController(QAction *action, ExportController &exports, QWidget *window)
    : SessionController(window)
    , m_action(action)
    , m_exports(exports)
    , m_window(window)
{
    connect(action, &QAction::triggered, this, &PurgeController::open);
    updateUi();
}

void PurgeController::sessionChanged()
{
    if (m_dialog)
        m_dialog->reject();
}

QString PurgeController::group() const
{
    return m_session ? m_session->loader().query().group.value_or(QString()) : QString();
}

void PurgeController::updateUi()
{
    WindowActions::permit(m_action,
                          m_session ? PurgeDialog::whyNot(*m_session, queue(), group()) : tr("No connection is open."));
}

void PurgeController::open()
{
    if (!m_session || m_dialog || queue().isEmpty())
        return;
    m_dialog = new PurgeDialog(queue(), group(), m_session, m_window); // deletes itself when closed
    connect(m_dialog, &PurgeDialog::exportRequested, this, [this] { m_exports.openForAll(); });
    connect(m_dialog, &ConfirmationDialog::confirmed, this, [this, queue = queue(), dialog = m_dialog.get()] {
        if (dialog->keepsNoCopy())
            purge(queue, dialog->group());
        else
            Q_EMIT deleteRequested(queue, dialog->group());
    });
    m_dialog->open();
}

QCoro::Task<void> PurgeController::purge(QString queue, QString group)
{
    const QPointer<PurgeController> self(this);
    const QPointer<Session> session(m_session);
    if (!session)
        co_return;
    // The dialog has asked the same: between that and this nothing else has run.
    if (const auto why = PurgeDialog::whyNot(*session, queue, group); !why.isEmpty()) {
        Q_EMIT notified(Banner::Kind::Warning, {tr("Nothing was purged. %1").arg(why), {}});
        co_return;
    }
    const auto verdict = co_await session->redriver().purge(std::move(queue), std::move(group));
    if (!self)
        co_return;
    auto message = sentences::ofVerdict(verdict);
    if (session && session != m_session)
        message.what
            = tr("%1: %2", "a connection, and what happened").arg(visible(session->profile().name), message.what);
    Q_EMIT notified(bannerKindOfQueueAction(verdict.outcome), message);
}

} // namespace dlo
