// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/send/sendwindow.h"

#include "base/core/requestthrottle.h"
#include "redrive/preconditions.h"

#include <algorithm>
#include <cmath>

namespace dlo {

SendWindow::SendWindow(const RunOptions &pace, const RedriveClock &clock, std::function<Flow()> flow)
    : m_flow(std::move(flow))
    , m_limit(pace.concurrency, pace.isAutomatic)
{
    setRate(pace.perSecond, clock);
}

void SendWindow::setRate(std::optional<double> perSecond, const RedriveClock &clock)
{
    m_clock = &clock;
    m_interval = perSecond > 0 ? 1e6 / perSecond.value_or(1) : 0;
}

bool SendWindow::replaysAhead(const Capabilities &can, RedriveAction action)
{
    return action == RedriveAction::Replay && can.replay == ReplayKind::AtomicMove;
}

void SendWindow::setBroker(const Capabilities &can, RedriveAction action)
{
    constexpr int windowsPerScan = 4;
    constexpr int windowsOfReplays = 16;
    m_isResolvedManually = !can.pushed.isFindable && !preconditions::isDoubtResolvable(can, action);
    m_sendsLanesInTurn = action == RedriveAction::Replay;
    m_windowsAhead = can.pushed.isFindable ? windowsPerScan : 1;
    if (isAutomatic() && replaysAhead(can, action) && !m_isResolvedManually)
        m_windowsAhead = windowsOfReplays;
    m_limit.setBroker(can, action);
}

void SendWindow::setThrottle(RequestThrottle *throttle)
{
    m_throttle = throttle ? throttle->weak_from_this() : std::weak_ptr<RequestThrottle>();
}

void SendWindow::setStopping(bool isStopping)
{
    const auto throttle = m_throttle.lock();
    m_hurry = isStopping && throttle ? throttle->hurry() : nullptr;
}

void SendWindow::noteResponse(Time duration, const std::optional<Error> &error)
{
    // A wait for the rate limit is no measure of the broker's distance.
    if (const auto throttle = m_throttle.lock(); error || !throttle || !throttle->isLimiting())
        m_limit.noteResponse(duration, error);
}

//! More than a second's worth would only wait, with checks that go stale and an outcome that a crash leaves in doubt.
int SendWindow::concurrency() const
{
    const auto throttle = m_throttle.lock();
    const auto rate = throttle ? throttle->perSecond() : std::nullopt;
    return rate ? std::min(m_limit.messages(), int(std::ceil(*rate))) : m_limit.messages();
}

int SendWindow::batchSize() const
{
    constexpr int mostReplays = 128; // a recovery looks them up one by one
    const int size = concurrency() * m_windowsAhead;
    return m_sendsLanesInTurn ? std::max(concurrency(), std::min(size, mostReplays)) : size;
}

std::shared_ptr<RequestThrottle> SendWindow::throttleToAwait() const
{
    return isResolvedManually() ? m_throttle.lock() : nullptr;
}

void SendWindow::close()
{
    constexpr int unlimited = 1'000'000; // the originals of accepted copies are removed at once
    m_limit = {unlimited, false};
    m_throttle.reset();
    m_clock = nullptr;
    m_flow = [] { return Flow::Closed; };
}

int SendWindow::room(int journalled, int inFlight) const
{
    return flow() == Flow::Open ? batchSize() - journalled - (m_isResolvedManually ? inFlight : 0) : 0;
}

bool SendWindow::isDueSoon(int journalled)
{
    return isDue(journalled, std::chrono::milliseconds(100));
}

bool SendWindow::tryTake()
{
    if (flow() != Flow::Open || !isDue(0, {}))
        return false;
    m_next += m_interval;
    return true;
}

bool SendWindow::isDue(int others, Time lead)
{
    if (!m_clock || m_interval == 0)
        return true;
    const Time now = m_clock->now();
    // Only a late timer is made up for, so any two seconds exceed the rate by at most 5%.
    constexpr Time timerSlack = std::chrono::milliseconds(50);
    m_next = std::max(m_next, double((now - timerSlack).count()));
    const Time due = Time(qint64(std::ceil(std::min(m_next + others * m_interval, 9e15)))) - lead;
    if (due > now)
        m_due = std::min(m_due.value_or(due), due);
    return due <= now;
}

} // namespace dlo
