// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/runsequence.h"

#include "redrive/redriverunner.h"
#include "session/session.h"

#include <algorithm>

namespace dlo {

RunSequence::RunSequence(Session &session, BulkRedriveController &redrives, std::deque<Step> steps)
    : QObject(&session)
    , m_session(session)
    , m_redrives(&redrives)
    , m_steps(std::move(steps))
{ }

void RunSequence::start()
{
    // Scheduled runs and deletes wait for no consumer.
    std::ranges::stable_sort(m_steps, {}, [](const Step &step) {
        return std::pair(!step.at, step.plan.head.action != RedriveAction::Remove);
    });
    startNext();
}

void RunSequence::startNext()
{
    while (m_redrives && !m_steps.empty()) {
        const Step step = std::move(m_steps.front());
        m_steps.pop_front();
        m_totals.notDone += step.plan.skipped;
        m_run = m_redrives->beginOn(m_session, step.plan, step.at, step.record);
        if (step.at)
            continue;
        connect(m_run, &RedriveRunner::stateChanged, this, &RunSequence::onState, Qt::QueuedConnection);
        connect(m_run, &QObject::destroyed, this, &RunSequence::onState, Qt::QueuedConnection);
        return onState();
    }
    Q_EMIT ended(m_totals);
    deleteLater();
}

void RunSequence::onState()
{
    using State = RedriveRunner::State;
    const State state = m_run ? m_run->state() : State::Cancelled;
    const bool hasHalted = state == State::Paused && m_run->haltReason() != HaltReason::None; // not by the user
    if (m_isOver || (state != State::Finished && state != State::Cancelled && !hasHalted))
        return;
    if (m_run) {
        m_run->disconnect(this);
        (m_run->plan().action == RedriveAction::Remove ? m_totals.deleted : m_totals.redriven)
            += m_run->counts().of(RowState::Done);
        m_totals.notDone
            += m_run->counts().matched() - m_run->counts().of(RowState::Done) - m_run->counts().of(RowState::Gone);
    }
    if (state == State::Cancelled) {
        for (const Step &step : std::exchange(m_steps, {}))
            m_totals.notDone += std::ssize(step.plan.letters);
    }
    m_isOver = m_steps.empty();
    startNext();
}

} // namespace dlo
