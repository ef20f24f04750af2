// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QThreadPool>
#include <QDeadlineTimer>
#include <QtConcurrentRun>

namespace dlo {

//! One permanent thread that runs jobs in order. A database connection belongs to the thread that opened it. Any thread
//! may add jobs. The destructor waits for them, so declare it after what they use.
class SerialWorker
{
public:
    explicit SerialWorker(const QString &name)
    {
        m_pool.setMaxThreadCount(1);
        m_pool.setExpiryTimeout(-1);
        m_pool.setObjectName(name);
    }

    template <typename Job>
    void post(Job job)
    {
        m_pool.start(std::move(job));
    }
    //! Do not block on the future: QFuture would then run a waiting job on the calling thread.
    template <typename Job>
    auto run(Job job)
    {
        return QtConcurrent::run(&m_pool, std::move(job));
    }
    //! False if jobs remain after \a deadline.
    bool drain(QDeadlineTimer deadline = QDeadlineTimer::Forever) { return m_pool.waitForDone(deadline); }

private:
    QThreadPool m_pool;
};

} // namespace dlo
