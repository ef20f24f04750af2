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

MoveTask lostMove(MoveTask task)
{
    task.state = MoveState::Lost;
    return task;
}

} // namespace

MoveWatch::MoveWatch(QObject *parent)
    : QObject(parent)
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, [this] { QCoro::connect(ask(), this, [] { }); });
}

void MoveWatch::setBroker(Broker *broker)
{
    ++m_generation;
    m_broker = broker;
    m_failures = 0;
    m_timer.stop();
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

void MoveWatch::look(const QString &queue)
{
    if (m_broker)
        QCoro::connect(lookAt(queue), this, [] { });
}

QCoro::Task<void> MoveWatch::lookAt(QString queue)
{
    const QPointer<MoveWatch> self(this);
    const auto generation = m_generation;
    const auto found = co_await m_broker->moves(queue);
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
    if (any && m_broker && !m_timer.isActive())
        m_timer.start(m_pace * std::min(slowest, 1 << std::min(m_failures, 5)));
}

//! All that have not ended, one after the other.
QCoro::Task<void> MoveWatch::ask()
{
    const QPointer<MoveWatch> self(this);
    const auto generation = m_generation;
    const auto tasks = m_tasks;
    std::optional<Error> trouble;
    for (const MoveTask &task : tasks) {
        if (task.hasEnded())
            continue;
        const auto now = co_await m_broker->move(task);
        if (!self || generation != m_generation)
            co_return;
        int &misses = m_misses[task.queue];
        misses = !now && now.error().kind == ErrorKind::NotFound ? misses + 1 : 0;
        if (now)
            note(*now);
        else if (misses >= mostMisses)
            note(lostMove(task));
        else
            trouble = now.error();
        if (!self)
            co_return;
    }
    m_failures = trouble ? m_failures + 1 : 0;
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

QCoro::Task<Result<void>> MoveWatch::cancel(QString queue)
{
    const QPointer<MoveWatch> self(this);
    const auto known = task(queue);
    if (!known || known->hasEnded() || !m_broker)
        co_return fail({.kind = ErrorKind::NotFound, .code = u"no-move"_s});
    const auto generation = m_generation;
    const auto now = co_await m_broker->cancelMove(*known);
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
