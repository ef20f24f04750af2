// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "base/core/requestscheduler.h"

#include <QCoroTask>
#include <QObject>
#include <QPointer>
#include <QHash>

#include <optional>
#include <vector>

namespace dlo {

/*! How far the moves are that a broker carries out by itself (moves.h): asks again and again until each has ended, more
   seldom when the broker does not answer. One that ended is remembered until another one of its queue is watched. GUI
   thread. */
class MoveWatch : public QObject
{
    Q_OBJECT
public:
    MoveWatch();

    //! Another connection to the same broker, or none: what was watched is asked of it.
    void setBroker(Broker *broker);
    void setScheduler(std::shared_ptr<RequestScheduler> scheduler) { m_job.setScheduler(std::move(scheduler)); }

    void watch(const MoveTask &task);
    //! Asks the broker for moves out of \a queue and watches one that is under way, begun by whomever.
    QCoro::Task<void> look(QString queue);

    //! The newest of \a queue that is known.
    [[nodiscard]] std::optional<MoveTask> task(const QString &queue) const;
    [[nodiscard]] const std::vector<MoveTask> &tasks() const { return m_tasks; } //!< one a queue
    [[nodiscard]] bool isRunning(const QString &queue) const;
    //! Why the last question went wrong; nothing once one was answered.
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }
    //! Asks the broker to stop the one of \a queue. What was moved stays moved.
    QCoro::Task<Result<void>> cancel(QString queue);

    void setPace(std::chrono::milliseconds pace) { m_pace = pace; } //!< for tests
    static constexpr std::chrono::milliseconds usualPace{1000};

Q_SIGNALS:
    void changed();
    void ended(const dlo::MoveTask &task);

private:
    void schedule();
    QCoro::Task<void> ask();
    [[nodiscard]] QueueMover *mover() const { return m_broker ? m_broker->mover() : nullptr; }
    void note(const MoveTask &task);
    QCoro::Task<> countAfter(MoveTask task);

    QPointer<Broker> m_broker;
    std::vector<MoveTask> m_tasks; //!< one a queue
    QHash<QString, int> m_misses; //!< by queue: answers in a row that knew of no such move
    std::optional<Error> m_error;
    std::chrono::milliseconds m_pace = usualPace;

    quint64 m_generation = 0; //!< of the broker
    ScheduledJob m_job{[this] { ask(); }};
};

//! MoveTask::remaining.
QCoro::Task<std::optional<qint64>> countRemaining(Broker *broker, QString queue);

} // namespace dlo
