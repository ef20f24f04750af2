// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/rdcalls.h"

#include <QCoreApplication>
#include <QThreadPool>

namespace dlo::kafka {

namespace {

//! Never destroyed: a thread may be stuck in a DNS lookup at exit.
QThreadPool &rdThreads()
{
    static QThreadPool *const threads = [] {
        auto *pool = new QThreadPool;
        pool->setObjectName(QStringLiteral("kafka"));
        pool->setMaxThreadCount(1000); // the lanes set the limits
        qAddPostRoutine([] {
            PendingCalls::stopAll();
            rdThreads().waitForDone(3000);
        });
        return pool;
    }();
    return *threads;
}

} // namespace

void runBlocking(std::function<void()> job)
{
    rdThreads().start(std::move(job));
}

void RdLane::run(std::function<void()> job)
{
    {
        const std::scoped_lock lock(m_mutex);
        m_jobs.push_back(std::move(job));
        if (m_free == 0)
            return;
        --m_free;
    }
    runBlocking([self = shared_from_this()] {
        while (const auto next = self->take())
            next();
    });
}

std::function<void()> RdLane::take()
{
    const std::scoped_lock lock(m_mutex);
    if (m_jobs.empty()) {
        ++m_free;
        return {};
    }
    auto job = std::move(m_jobs.front());
    m_jobs.pop_front();
    return job;
}

} // namespace dlo::kafka
