// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/loopwatch.h"

#include <QTest>

#include <algorithm>

using namespace std::chrono_literals;

namespace dlo::test {

LoopWatch::LoopWatch()
{
    m_timer.setTimerType(Qt::PreciseTimer);
    m_timer.callOnTimeout(&m_timer, [this] { m_longest = std::max(m_longest, m_since.restart()); });
    m_since.start();
    m_timer.start(5ms);
}

void LoopWatch::report(const char *what)
{
    const QByteArrayList parts{QTest::currentTestFunction(), QTest::currentDataTag(), what};
    const qint64 longest = std::max(std::exchange(m_longest, 0), m_since.restart());
    qInfo("stall_ms_%s: %lld", parts.join(' ').simplified().replace(' ', '_').constData(), longest);
}

} // namespace dlo::test
