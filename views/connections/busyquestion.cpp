// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/busyquestion.h"

#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "views/common/dialogparts.h"

#include <QMessageBox>
#include <QPushButton>

#include <utility>

namespace dlo {

namespace {
using namespace Qt::StringLiterals;
} // namespace

BusyQuestion::BusyQuestion(Workspace &workspace, const QString &profileId, QWidget *window, const QStringList &also)
    : QObject(window)
    , m_workspace(workspace)
    , m_profileId(profileId)
{
    for (Session *session : workspace.sessions()) {
        if (profileId.isEmpty() || profileId == session->profile().id)
            watch(session);
    }
    connect(&workspace, &Workspace::sessionOpened, this, [this](Session *session) {
        if (m_profileId.isEmpty())
            watch(session);
    });
    ask(window, also);
}

void BusyQuestion::watch(Session *session)
{
    connect(&session->redriver(), &Redriver::finished, this, &BusyQuestion::noteVerdict);
    // Later, when the verdict has been told to those who show it.
    connect(&session->redriver(), &Redriver::busyChanged, this, &BusyQuestion::check, Qt::QueuedConnection);
    connect(session, &QObject::destroyed, this, &BusyQuestion::check, Qt::QueuedConnection);
}

void BusyQuestion::ask(QWidget *window, const QStringList &also)
{
    m_box
        = questionBox("busyQuestion", QMessageBox::Warning, tr("Action in progress"), tr("Action in progress"), window);
    const auto what = m_profileId.isEmpty()
        ? tr("The broker has not responded yet. If you wait, the window closes once the action succeeds.")
        : tr("The broker has not responded yet. If you wait, the connection closes once the action succeeds.");
    const auto anyways = tr("%1\n\nIf you close anyway, the outcome stays unknown. You can resolve it later under "
                            "“History”.")
                             .arg(what);
    m_box->setInformativeText((QStringList{anyways} + also).join(u"\n\n"_s));
    auto *wait = addAnswer(m_box, "busyWait", tr("&Wait"), QMessageBox::AcceptRole);
    auto *anyway = addAnswer(m_box, "busyAnyway", tr("Close &anyway"));
    connect(m_box, &QDialog::finished, this, [this, wait, anyway] {
        const auto *clicked = m_box ? m_box->clickedButton() : nullptr;
        if (m_settled || clicked != wait) {
            settle(clicked == anyway, true);
            return;
        }
        m_waiting = true;
        Q_EMIT waiting();
        check();
    });
    m_box->open();
}

void BusyQuestion::raise()
{
    if (!m_box)
        return;
    raiseWindow(m_box);
}

void BusyQuestion::noteVerdict(const Verdict &verdict)
{
    const bool toBeRead = verdict.code == VerdictCode::GoneMeanwhile || verdict.code == VerdictCode::Journal;
    if (verdict.outcome != Outcome::Done || toBeRead)
        m_endedWell = false;
}

void BusyQuestion::check()
{
    if (!m_workspace.isBusy(m_profileId))
        settle(m_waiting && m_endedWell, false);
}

//! Whoever closes does it after the question itself has closed.
void BusyQuestion::settle(bool close, bool anyway)
{
    if (std::exchange(m_settled, true))
        return;
    m_waiting = false;
    if (m_box)
        m_box->close();
    if (close)
        QMetaObject::invokeMethod(
            this,
            [this, anyway] {
                Q_EMIT closeNow(anyway);
                deleteLater();
            },
            Qt::QueuedConnection);
    else
        deleteLater();
}

} // namespace dlo
