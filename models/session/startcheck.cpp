// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/startcheck.h"

#include "redrive/preflight/plancheck.h"
#include "redrive/redriverunner.h"
#include "session/session.h"

#include <QDateTime>

namespace dlo {

StartCheck::StartCheck(RedriveRunner &run, Session &session)
    : QObject(&run)
    , m_run(run)
    , m_session(session)
{
    run.setStartGate([this] { begin(); });
}

void StartCheck::begin()
{
    if (m_check)
        return;
    m_check = m_session.runs().makeCheck(m_run.plan(), this);
    m_check->setMode(Preflight::Mode::Preview);
    connect(m_check, &PlanCheck::stateChanged, this, &StartCheck::end, Qt::QueuedConnection);
    m_check->start();
}

void StartCheck::end()
{
    constexpr EpochMs postponement = 60'000;
    if (!m_check || m_check->state() == PlanCheck::State::Running)
        return;
    PlanCheck &check = *std::exchange(m_check, nullptr);
    check.deleteLater();
    if (m_run.state() != RedriveRunner::State::Ready)
        return;
    Q_EMIT ended(check);
    if (check.state() != PlanCheck::State::Finished)
        return m_run.startAt(QDateTime::currentMSecsSinceEpoch() + postponement);
    m_run.setStartGate({});
    m_run.narrowTo(check.letters(), check.report().unverifiable);
    m_run.start();
}

} // namespace dlo
