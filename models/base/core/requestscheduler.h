// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/error.h"

#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <array>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace dlo {

class ScheduledJob;

/*! Decides when the background work of one connection may send requests. It starts the jobs that are due in order of
    priority, keeps DLQ reads to a tenth of the time, and holds everything back after Retry-After or a rejected login.
    GUI thread. */
class RequestScheduler final : public QObject
{
    Q_OBJECT
public:
    enum class Priority : std::uint8_t
    {
        Poll, //!< small and periodic; it waits for nothing else
        Alert, //!< a DLQ read that an alert depends on
        Change, //!< a read of what has arrived; it waits for the user's list
        Backlog, //!< it also waits for actions and for the other reads
    };
    //! What the user is waiting for.
    enum class Foreground : std::uint8_t
    {
        Idle,
        Action,
        List,
    };

    RequestScheduler();

    void setForeground(std::function<Foreground()> foreground) { m_foreground = std::move(foreground); }
    void setLongestPause(std::chrono::milliseconds pause) { m_longestPause = pause; } //!< after long DLQ reads
    //! The client can get another token or password by itself, so a rejection only slows the jobs down.
    void setLoginRenewable(bool isRenewable) { m_isLoginRenewable = isRenewable; }

    void noteError(const Error &error); //!< of any request on this connection
    //! Set while no job runs because the broker has rejected the login.
    [[nodiscard]] const std::optional<Error> &rejection() const { return m_rejection; }
    void resume(); //!< the user retries, or the secret has changed
    void wake(); //!< the foreground may have changed

Q_SIGNALS:
    void rejectionChanged();

private:
    friend class ScheduledJob;

    void dispatch();
    [[nodiscard]] QDeadlineTimer earliestStart(const ScheduledJob &job) const;
    [[nodiscard]] qsizetype running(Priority priority) const;
    void charge(Priority priority, std::chrono::milliseconds duration);

    std::vector<ScheduledJob *> m_jobs;
    std::function<Foreground()> m_foreground;
    std::optional<Error> m_rejection;
    QDeadlineTimer m_retryAfter{0};
    std::array<QDeadlineTimer, 4> m_repaidAt; //!< by priority: when the time spent on reads is paid off
    std::chrono::milliseconds m_longestPause = std::chrono::minutes(2);
    QTimer m_timer;
    bool m_isLoginRenewable = false;
};

//! A single-shot timer that fires when its RequestScheduler allows it. GUI thread.
class ScheduledJob
{
public:
    using Priority = RequestScheduler::Priority;

    //! Has a scheduler of its own until setScheduler().
    explicit ScheduledJob(std::function<void()> run, std::shared_ptr<RequestScheduler> scheduler = nullptr);
    ~ScheduledJob();
    Q_DISABLE_COPY_MOVE(ScheduledJob)

    void setScheduler(std::shared_ptr<RequestScheduler> scheduler);
    [[nodiscard]] RequestScheduler &scheduler() const { return *m_scheduler; }
    //! Within a priority, the lowest \a rank goes first. Above Poll, a job that has started must call finish().
    void setPriority(Priority priority, qint64 rank = 0);

    void start(std::chrono::milliseconds delay); //!< replaces an earlier time
    void stop() { m_dueAt.reset(); }
    [[nodiscard]] bool isActive() const { return m_dueAt.has_value(); }
    [[nodiscard]] std::chrono::milliseconds remainingTime() const;

    //! Reports the end of a run. \a error is null after a success.
    void finish(const Error *error = nullptr);
    [[nodiscard]] int failures() const { return m_failures; } //!< in a row
    void clearFailures();
    //! \a interval, doubled for each failure up to \a longest, and at least what Retry-After has asked for.
    [[nodiscard]] std::chrono::milliseconds backOff(std::chrono::milliseconds interval,
                                                    std::chrono::milliseconds longest) const;

private:
    friend class RequestScheduler;

    std::function<void()> m_run;
    std::shared_ptr<RequestScheduler> m_scheduler;
    Priority m_priority = Priority::Poll;
    qint64 m_rank = 0;
    std::optional<QDeadlineTimer> m_dueAt;
    QElapsedTimer m_running; //!< valid from the start of a DLQ read to finish()
    std::chrono::milliseconds m_retryAfter{0};
    int m_failures = 0;
};

} // namespace dlo
