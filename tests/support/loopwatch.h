// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QElapsedTimer>
#include <QTimer>

namespace dlo::test {

/*! Measures the longest stall of the event loop for `./dev bench stalls`. Make one before the action, let the loop run,
   then call report(). Tests never assert the figure: it depends on the machine and its load. */
class LoopWatch
{
public:
    LoopWatch();
    //! Logs the longest stall since the last report, under the name of the test function, its data tag and \a what.
    void report(const char *what = "");

private:
    QTimer m_timer;
    QElapsedTimer m_since;
    qint64 m_longest = 0;
};

} // namespace dlo::test
