// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/requestscheduler.h"

#include <algorithm>
#include <utility>

namespace dlo {

namespace {

constexpr int readTimeShare = 10;
constexpr qsizetype readsAtOnce = 3; //!< of each priority

//! How long reads may run without a pause.
std::chrono::milliseconds burstOf(RequestScheduler::Priority priority)
{
    return std::chrono::seconds(priority == RequestScheduler::Priority::Backlog ? 120 : 20);
}

} // namespace

RequestScheduler::RequestScheduler()
{
    m_repaidAt.fill(QDeadlineTimer::current());
    m_timer.setSingleShot(true);
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, &RequestScheduler::dispatch);
}

void RequestScheduler::wake()
{
    m_timer.start(0);
}

void RequestScheduler::noteError(const Error &error)
{
    constexpr std::chrono::milliseconds longestRetryAfter = std::chrono::hours(1);
    if (error.retryAfter)
        m_retryAfter = std::max(m_retryAfter, QDeadlineTimer(std::min(*error.retryAfter, longestRetryAfter)));
    if (error.kind != ErrorKind::Auth || m_isLoginRenewable || m_rejection)
        return;
    m_rejection = error;
    Q_EMIT rejectionChanged();
}

void RequestScheduler::resume()
{
    m_retryAfter = QDeadlineTimer(0);
    wake();
    if (std::exchange(m_rejection, std::nullopt))
        Q_EMIT rejectionChanged();
}

qsizetype RequestScheduler::running(Priority priority) const
{
    return std::ranges::count_if(m_jobs, [priority](const ScheduledJob *job) {
        return job->m_priority == priority && job->m_running.isValid();
    });
}

void RequestScheduler::charge(Priority priority, std::chrono::milliseconds duration)
{
    QDeadlineTimer &repaidAt = m_repaidAt.at(size_t(priority));
    const auto overlapping = running(priority) + 1; // they have shared the link
    repaidAt = std::min(std::max(repaidAt, QDeadlineTimer::current()) + readTimeShare * duration / overlapping,
                        QDeadlineTimer(readTimeShare * burstOf(priority) + m_longestPause));
}

//! Forever if the end of another job will wake the scheduler.
QDeadlineTimer RequestScheduler::earliestStart(const ScheduledJob &job) const
{
    const QDeadlineTimer due = std::max(*job.m_dueAt, m_retryAfter);
    const Priority priority = job.m_priority;
    if (priority == Priority::Poll || !due.hasExpired())
        return due;
    if (job.m_running.isValid() || running(priority) >= readsAtOnce
        || (priority == Priority::Backlog && running(Priority::Alert) + running(Priority::Change) > 0))
        return QDeadlineTimer::Forever;
    const Foreground foreground = m_foreground ? m_foreground() : Foreground::Idle;
    if ((priority >= Priority::Change && foreground == Foreground::List)
        || (priority == Priority::Backlog && foreground == Foreground::Action))
        return {std::chrono::seconds(1)};
    const auto debt = std::chrono::milliseconds(m_repaidAt.at(size_t(priority)).remainingTime());
    return {std::max(debt - readTimeShare * burstOf(priority), std::chrono::milliseconds(0))};
}

//! Starts one job at a time, because a job may add or destroy others, and the scheduler too.
void RequestScheduler::dispatch()
{
    if (m_rejection)
        return;
    ScheduledJob *next = nullptr;
    QDeadlineTimer wakeAt(QDeadlineTimer::Forever);
    for (ScheduledJob *job : m_jobs) {
        if (!job->isActive()
            || (next && std::pair(next->m_priority, next->m_rank) <= std::pair(job->m_priority, job->m_rank)))
            continue;
        if (const QDeadlineTimer at = earliestStart(*job); at.hasExpired())
            next = job;
        else
            wakeAt = std::min(wakeAt, at);
    }
    if (!next) {
        constexpr qint64 longestWaitMs = 3'600'000;
        if (!wakeAt.isForever())
            m_timer.start(int(std::min(wakeAt.remainingTime(), longestWaitMs)));
        return;
    }
    wake();
    next->stop();
    if (next->m_priority != Priority::Poll)
        next->m_running.start();
    const auto run = next->m_run;
    run();
}

ScheduledJob::ScheduledJob(std::function<void()> run, std::shared_ptr<RequestScheduler> scheduler)
    : m_run(std::move(run))
{
    setScheduler(scheduler ? std::move(scheduler) : std::make_shared<RequestScheduler>());
}

ScheduledJob::~ScheduledJob()
{
    std::erase(m_scheduler->m_jobs, this);
    m_scheduler->wake();
}

void ScheduledJob::setScheduler(std::shared_ptr<RequestScheduler> scheduler)
{
    if (m_scheduler)
        std::erase(m_scheduler->m_jobs, this);
    m_scheduler = std::move(scheduler);
    m_scheduler->m_jobs.push_back(this);
    m_scheduler->wake();
}

void ScheduledJob::setPriority(Priority priority, qint64 rank)
{
    m_priority = priority;
    m_rank = rank;
}

void ScheduledJob::start(std::chrono::milliseconds delay)
{
    m_dueAt = QDeadlineTimer(std::max(delay, std::chrono::milliseconds(0)));
    m_scheduler->wake();
}

std::chrono::milliseconds ScheduledJob::remainingTime() const
{
    return std::chrono::milliseconds(m_dueAt ? m_dueAt->remainingTime() : 0);
}

void ScheduledJob::finish(const Error *error)
{
    const auto scheduler = m_scheduler;
    if (m_running.isValid()) {
        const std::chrono::milliseconds duration(m_running.elapsed());
        m_running.invalidate();
        scheduler->charge(m_priority, duration);
        scheduler->wake();
    }
    if (!error)
        return clearFailures();
    if (error->kind == ErrorKind::Cancelled)
        return;
    ++m_failures;
    m_retryAfter = error->retryAfter.value_or(std::chrono::milliseconds(0));
    scheduler->noteError(*error);
}

void ScheduledJob::clearFailures()
{
    m_failures = 0;
    m_retryAfter = {};
}

std::chrono::milliseconds ScheduledJob::backOff(std::chrono::milliseconds interval,
                                                std::chrono::milliseconds longest) const
{
    constexpr int mostDoublings = 10;
    return std::max({interval, std::min(interval * (1 << std::min(m_failures, mostDoublings)), longest), m_retryAfter});
}

} // namespace dlo
