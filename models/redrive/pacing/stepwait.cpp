// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/pacing/stepwait.h"

#include <algorithm>
#include <ranges>

using namespace std::chrono_literals;

namespace dlo {

StepWait::StepWait(const Terms &terms)
    : m_terms(terms)
    , m_minimum(terms.awaitsRetryTime ? terms.retryTime : Time(0))
    , m_advancedAt(terms.sentAt)
{ }

void StepWait::noteBacklog(const QString &queue, const ConsumerBacklog &backlog, qint64 usual, Time now)
{
    Destination &own = m_destinations[queue];
    const Time lag = backlog.isVisible() ? Time(backlog.lagMs * 1ms) : Time(blindWait);
    const Time countedAt = m_terms.sentAt + lag;
    m_minimum = std::max(m_minimum, lag);
    if (backlog.status != ConsumerProgress::Status::Passed)
        noteDoubt();
    m_terms.retryTime = std::max<Time>(m_terms.retryTime, backlog.retryTimeMs * 1ms);
    const ConsumerBacklog before = std::exchange(own.latest, backlog);
    // A depth does not tell the copies from other messages, so only what exceeds the usual one counts.
    const qint64 waiting = backlog.messages - (backlog.consumed ? 0 : usual);
    if (!own.isMeasured || !before.isVisible()) {
        own = {.isMeasured = now >= countedAt,
               .ahead = waiting,
               .latest = backlog,
               .remaining = own.remaining,
               .lowest = usual};
    } else {
        const bool areCounted = backlog.consumed && before.consumed;
        own.consumed += std::max<qint64>(
            0, areCounted ? *backlog.consumed - *before.consumed : before.messages - backlog.messages);
    }
    if (backlog.messages < own.lowest) {
        own.lowest = backlog.messages;
        own.loweredAt = now;
    }
    // A backlog that is still shrinking was not the usual depth, and the copies are behind it.
    constexpr std::chrono::seconds settleTime{7};
    const bool isDraining = !backlog.consumed && own.loweredAt && now - *own.loweredAt < settleTime;
    const qint64 open = isDraining ? backlog.messages : std::min(waiting, own.ahead - own.consumed);
    const qint64 left = backlog.isVisible() ? std::max<qint64>(0, open) : 0;
    if (left < std::exchange(own.remaining, left))
        m_advancedAt = now;
}

qint64 StepWait::remaining() const
{
    qint64 all = 0;
    for (const Destination &each : m_destinations | std::views::values)
        all += each.remaining;
    return all;
}

bool StepWait::hasNoConsumer() const
{
    return std::ranges::any_of(m_destinations | std::views::values, [](const Destination &each) {
        return each.remaining > 0 && each.latest.status == ConsumerProgress::Status::NoConsumer;
    });
}

StepWait::Time StepWait::earliestEnd() const
{
    const auto &brief = m_terms.brief;
    if (!brief)
        return m_terms.sentAt + m_minimum;
    // Failures are slow to reach the DLQ, so only the counts show them. Four steps are the failure limit's share.
    if (m_terms.retryTime >= 1s)
        return brief->begunAt + std::max(m_minimum, brief->commitLag) / 4;
    return brief->begunAt + (brief->commitLag > 0s ? 250ms : 0ms); // for a failure to reach the DLQ
}

StepWait::State StepWait::state(Time now) const
{
    if (now < earliestEnd())
        return State::Waiting;
    if (m_latestEnd)
        return remaining() == 0 || now >= *m_latestEnd ? State::Passed : State::Waiting;
    const auto &brief = m_terms.brief;
    if (brief ? brief->commitLag > 0s || remaining() <= brief->sent : remaining() <= m_terms.tolerance)
        return State::Passed;
    const Time patience = std::max<Time>(m_terms.retryTime + 1min, hasNoConsumer() ? 0min : 5min);
    return now - m_advancedAt >= patience ? State::Stalled : State::Waiting;
}

StepWait::Time StepWait::nextLook(Time now) const
{
    if (m_terms.brief && (m_destinations.empty() || now < earliestEnd()))
        return std::max(earliestEnd(), now);
    return std::max(earliestEnd(), now + std::clamp<Time>((now - m_terms.sentAt) / 10, 200ms, 5s));
}

PaceRule::Evidence StepWait::evidence(Time now) const
{
    constexpr std::chrono::seconds slowest{10}; // twice the usual interval of commits and statistics
    if (m_isInDoubt || now - m_terms.sentAt > slowest)
        return PaceRule::Evidence::Doubtful;
    return m_terms.brief ? PaceRule::Evidence::Brief : PaceRule::Evidence::Clean;
}

bool StepWait::noteDoubt()
{
    m_isInDoubt = true;
    return std::exchange(m_terms.brief, std::nullopt).has_value();
}

bool StepWait::awaitLast(Time now)
{
    if (m_latestEnd || remaining() == 0)
        return false;
    m_latestEnd = now + 30s;
    return true;
}

} // namespace dlo
