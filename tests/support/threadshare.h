// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <ctime>

namespace dlo::test {

//! Tells whether work was left to other threads. It compares processor time, so the machine's load does not matter.
class ThreadShare
{
public:
    //! This thread's part of the processor time that the process has used since construction, from 0 to 1.
    [[nodiscard]] double value() const
    {
        return (used(CLOCK_THREAD_CPUTIME_ID) - m_thread) / (used(CLOCK_PROCESS_CPUTIME_ID) - m_process);
    }

private:
    static double used(clockid_t clock)
    {
        timespec time = {};
        clock_gettime(clock, &time);
        return double(time.tv_sec) + double(time.tv_nsec) / 1e9;
    }

    double m_thread = used(CLOCK_THREAD_CPUTIME_ID);
    double m_process = used(CLOCK_PROCESS_CPUTIME_ID);
};

} // namespace dlo::test
