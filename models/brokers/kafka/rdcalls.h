// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include "base/core/pendingcalls.h"

namespace dlo::kafka {

//! Runs \a job on a thread that may block. The application waits briefly for these threads at exit. Any thread.
void runBlocking(std::function<void()> job);

//! Runs blocking jobs in order, a limited number at a time. Any thread.
class RdLane : public std::enable_shared_from_this<RdLane>
{
public:
    explicit RdLane(int concurrency)
        : m_free(concurrency)
    { }

    void run(std::function<void()> job);

private:
    std::function<void()> take();

    std::mutex m_mutex;
    std::deque<std::function<void()>> m_jobs;
    int m_free;
};

} // namespace dlo::kafka
