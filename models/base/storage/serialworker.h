// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"

#include <QThreadPool>
#include <QDeadlineTimer>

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

    template <typename Work>
    void post(Work work)
    {
        m_pool.start(std::move(work));
    }
    //! Do not wait() for the job: it might then run on the calling thread.
    template <typename Work>
    auto run(Work work)
    {
        return onWorker(&m_pool, std::move(work));
    }
    //! False if jobs remain after \a deadline.
    bool drain(QDeadlineTimer deadline = QDeadlineTimer::Forever) { return m_pool.waitForDone(deadline); }

private:
    QThreadPool m_pool;
};

} // namespace dlo
