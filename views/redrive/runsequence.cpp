// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/runsequence.h"

#include "redrive/redriverunner.h"
#include "session/session.h"
#include "views/common/text/runtexts.h"

#include <algorithm>

namespace dlo {

RunSequence::RunSequence(Session &session, BulkRedriveController &redrives, std::deque<Step> steps)
    : QObject(&session)
    , m_session(session)
    , m_redrives(&redrives)
{
    // Scheduled runs and deletes wait for no consumer.
    std::ranges::stable_sort(steps, {}, [](const Step &step) {
        return std::pair(!step.at, step.plan.head.action != RedriveAction::Remove);
    });
    for (Step &step : steps)
        m_entries.push_back({.step = std::move(step)});
}

QCoro::Task<> RunSequence::start()
{
    const QPointer<RunSequence> self(this);
    advance();
    for (size_t at = 0; m_entries.size() > 1 && at < m_entries.size() && !m_isOver; ++at) {
        const RunReach reach = co_await RunReach::of(m_session.client(), m_entries[at].step.plan);
        if (!self)
            co_return;
        m_entries[at].reach = reach;
        advance();
    }
}

void RunSequence::advance()
{
    for (Entry &entry : m_entries)
        noteState(entry);
    std::vector<const Entry *> open;
    for (Entry &entry : m_entries) {
        const auto isInTheWay = [&entry](const Entry *earlier) {
            const bool isPaused = earlier->run && earlier->run->state() == RedriveRunner::State::Paused;
            return isPaused || earlier->reach.overlaps(entry.reach);
        };
        if (entry.isOver)
            continue;
        if (!entry.isStarted && (m_isStopped || !m_redrives)) {
            m_totals.notDone += std::ssize(entry.step.plan.letters);
            entry.isOver = true;
        } else if (m_isStopped && entry.run) {
            entry.run->cancel();
        } else if (!entry.isStarted && open.size() < RunReach::mostRuns && std::ranges::none_of(open, isInTheWay)) {
            begin(entry);
        }
        if (!entry.isOver)
            open.push_back(&entry);
    }
    if (open.empty() && !std::exchange(m_isOver, true)) {
        if (m_redrives && m_entries.size() > 1)
            m_redrives->noteSequence(m_totals);
        Q_EMIT ended(m_totals);
        deleteLater();
    }
}

void RunSequence::begin(Entry &entry)
{
    const Step &step = entry.step;
    m_totals.notDone += step.plan.skipped;
    entry.run = m_redrives->beginOn(m_session, step.plan, step.at, step.record);
    entry.isStarted = true;
    entry.isOver = step.at.has_value();
    connect(entry.run, &RedriveRunner::stateChanged, this, &RunSequence::advance, Qt::QueuedConnection);
    connect(entry.run, &QObject::destroyed, this, &RunSequence::advance, Qt::QueuedConnection);
    QMetaObject::invokeMethod(this, &RunSequence::advance, Qt::QueuedConnection); // it may have ended already
}

void RunSequence::noteState(Entry &entry)
{
    using State = RedriveRunner::State;
    if (!entry.isStarted || entry.isOver)
        return;
    const RedriveRunner *run = entry.run;
    const State state = run ? run->state() : State::Cancelled;
    const bool hasHalted = state == State::Paused && run->haltReason() != HaltReason::None; // not by the user
    m_isStopped = m_isStopped || state == State::Cancelling || state == State::Cancelled;
    entry.isOver = state == State::Finished || state == State::Cancelled || hasHalted;
    if (!entry.isOver || !run)
        return;
    const RedriveCounts &counts = run->counts();
    m_totals.runs += run->run();
    qint64 &removed = runtexts::settlement(*run) == Settlement::MarkHandled ? m_totals.discarded : m_totals.deleted;
    (run->plan().action == RedriveAction::Remove ? removed : m_totals.redriven) += counts.of(RowState::Done);
    m_totals.notDone += counts.matched() - counts.of(RowState::Done) - counts.of(RowState::Gone);
}

} // namespace dlo
