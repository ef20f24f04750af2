// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/progress/shownretrytime.h"

#include <algorithm>

namespace dlo {

void ShownRetryTime::add(const DeadLetter &letter)
{
    constexpr EpochMs withoutRetries = 10'000;
    const EpochMs producedAt = letter.enqueuedAt.value_or(0);
    const EpochMs failedAt = letter.failureTime().value_or(0);
    // A broker that files dead letters by group retries by itself, and counts no message as consumed until that ends.
    if (!letter.address.group.isEmpty() || producedAt <= 0 || failedAt <= 0 || failedAt - producedAt < withoutRetries)
        return;
    // A copy that has kept the time of its original shows how long that lay in the DLQ.
    if (!letter.isLogRecord()
        && std::ranges::contains(letter.headers, QLatin1StringView("x-dlo-redrives"), &Header::name))
        return;
    m_shortest = std::min(m_shortest, failedAt - producedAt);
    m_longest = std::max(m_longest, failedAt - producedAt);
    m_firstProducedAt = std::min(m_firstProducedAt, producedAt);
    m_lastProducedAt = std::max(m_lastProducedAt, producedAt);
}

EpochMs ShownRetryTime::milliseconds() const
{
    constexpr EpochMs minute = 60'000;
    if (m_longest == 0)
        return 0;
    // Messages that waited for a stopped consumer fail together; retried ones each fail after about the same time.
    const EpochMs period = m_lastProducedAt - m_firstProducedAt;
    const bool isSteady = period >= minute && m_longest - m_shortest < period / 4;
    const EpochMs limit = isSteady ? 60 * minute : 15 * minute;
    if (m_shortest > limit)
        return 0;
    const EpochMs time = std::min({m_longest, 2 * m_shortest, limit}); // back-offs have jitter
    return time + time / 10 + 5000;
}

} // namespace dlo
