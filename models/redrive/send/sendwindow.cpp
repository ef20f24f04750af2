// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/send/sendwindow.h"

#include <algorithm>

namespace dlo {

SendWindow::SendWindow(const RedrivePace &pace, const RedriveClock &clock, std::function<Flow()> flow)
    : m_clock(pace.perSecond ? &clock : nullptr)
    , m_flow(std::move(flow))
    , m_concurrency(pace.atOnce)
{
    m_pacer.setRate(pace.perSecond);
}

void SendWindow::close()
{
    constexpr int unlimited = 1'000'000; // the originals of accepted copies are removed at once
    m_concurrency = unlimited;
    m_clock = nullptr;
    m_flow = [] { return Flow::Closed; };
}

int SendWindow::room(int journalled, int inFlight) const
{
    return flow() == Flow::Open ? batchSize() - journalled - (m_mode == RecoveryMode::Manual ? inFlight : 0) : 0;
}

bool SendWindow::isDueSoon(int journalled)
{
    return isDue(journalled, std::chrono::milliseconds(100));
}

bool SendWindow::tryTake()
{
    if (flow() != Flow::Open || !isDue(0, {}))
        return false;
    if (m_clock)
        m_pacer.take(m_clock->now());
    return true;
}

bool SendWindow::isDue(int others, Time lead)
{
    if (!m_clock)
        return true;
    const Time now = m_clock->now();
    const Time due = m_pacer.due(now, others) - lead;
    if (due > now)
        m_due = std::min(m_due.value_or(due), due);
    return due <= now;
}

} // namespace dlo
