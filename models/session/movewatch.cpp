// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/movewatch.h"

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr int slowest = 32; //!< times the pace
constexpr int mostMisses = 5; //!< one that has just begun may not be listed yet

} // namespace

MoveWatch::MoveWatch()
{

    connect(this, &MoveWatch::ended, this, [this](const MoveTask &task) { countAfter(task); });
}

void MoveWatch::setBroker(Broker *broker)
{
    ++m_generation;
    m_broker = broker;
    m_job.clearFailures();
    m_job.stop();
    schedule();
}

void MoveWatch::watch(const MoveTask &task)
{
    std::erase_if(m_tasks, [&](const MoveTask &other) { return other.queue == task.queue; });
    m_tasks.push_back(task);
    m_misses.remove(task.queue);
    schedule();
    Q_EMIT changed();
    if (task.hasEnded()) // a few letters are moved before the start is answered
        Q_EMIT ended(task);
}

QCoro::Task<void> MoveWatch::look(QString queue)
{
    if (!mover())
        co_return;
    const QPointer<MoveWatch> self(this);
    const auto generation = m_generation;
    const auto found = co_await mover()->moves(queue);
    if (!self || generation != m_generation)
        co_return;
    m_error = found ? std::nullopt : std::optional(found.error());
    if (found) {
        const auto running = std::ranges::find_if(*found, [](const MoveTask &task) { return !task.hasEnded(); });
        if (running != found->end() && !isRunning(queue))
            co_return watch(*running);
    }
    Q_EMIT changed();
}

std::optional<MoveTask> MoveWatch::task(const QString &queue) const
{
    const auto found = std::ranges::find(m_tasks, queue, &MoveTask::queue);
    return found == m_tasks.end() ? std::nullopt : std::optional(*found);
}

bool MoveWatch::isRunning(const QString &queue) const
{
    const auto known = task(queue);
    return known && !known->hasEnded();
}

void MoveWatch::schedule()
{
    const bool any = std::ranges::any_of(m_tasks, [](const MoveTask &task) { return !task.hasEnded(); });
    if (any && mover() && !m_job.isActive())
        m_job.start(m_job.backOff(m_pace, slowest * m_pace));
}

//! All that have not ended, one after the other.
QCoro::Task<void> MoveWatch::ask()
{
    const QPointer<MoveWatch> self(this);
    const auto generation = m_generation;
    std::optional<Error> trouble;
    for (MoveTask &task : std::vector(m_tasks)) {
        if (task.hasEnded() || !mover())
            continue;
        const auto now = co_await mover()->move(task);
        if (!self || generation != m_generation)
            co_return;
        int &misses = m_misses[task.queue];
        misses = !now && now.error().kind == ErrorKind::NotFound ? misses + 1 : 0;
        task.state = MoveState::Lost; // unless the broker knows better
        if (now || misses >= mostMisses)
            note(now.value_or(task));
        else
            trouble = now.error();
        if (!self)
            co_return;
    }
    m_job.finish(trouble ? &*trouble : nullptr);
    m_error = std::move(trouble);
    schedule();
    Q_EMIT changed();
}

void MoveWatch::note(const MoveTask &task)
{
    const auto known = std::ranges::find_if(
        m_tasks, [&](const MoveTask &other) { return other.queue == task.queue && other.id == task.id; });
    if (known == m_tasks.end())
        return; // another one is watched by now
    const bool joined = known->joined;
    const auto toMove = task.toMove ? task.toMove : known->toMove;
    *known = task;
    known->toMove = toMove;
    known->joined = joined;
    if (task.hasEnded())
        Q_EMIT ended(task);
}

QCoro::Task<std::optional<qint64>> countRemaining(Broker *broker, QString queue)
{
    const QStringList names{queue};
    const auto found = co_await broker->queuesNamed(names);
    co_return found && !found->empty() ? found->front().deadLetters : std::nullopt;
}

QCoro::Task<> MoveWatch::countAfter(MoveTask task)
{
    const QPointer<MoveWatch> self(this);
    if (task.state != MoveState::Done || !m_broker)
        co_return;
    const auto remaining = co_await countRemaining(m_broker, task.queue);
    if (!self)
        co_return;
    if (const auto known = std::ranges::find(m_tasks, task.queue, &MoveTask::queue);
        known != m_tasks.end() && known->id == task.id) {
        known->remaining = remaining;
        Q_EMIT changed();
    }
}

QCoro::Task<Result<void>> MoveWatch::cancel(QString queue)
{
    const QPointer<MoveWatch> self(this);
    const auto known = task(queue);
    if (!known || known->hasEnded() || !mover())
        co_return fail({.kind = ErrorKind::NotFound, .code = u"no-move"_s});
    const auto generation = m_generation;
    const auto now = co_await mover()->cancelMove(*known);
    if (!now)
        co_return fail(now.error());
    if (self && generation == m_generation) {
        note(*now);
        if (self)
            Q_EMIT changed();
    }
    co_return Result<void>();
}

} // namespace dlo
