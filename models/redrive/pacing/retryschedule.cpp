// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/pacing/retryschedule.h"

#include <algorithm>
#include <cmath>

namespace dlo {

void RetrySchedule::notePaused(EpochMs now, std::optional<qsizetype> triesLeft)
{
    if (!m_duration)
        return;
    const EpochMs until = m_until.value_or(now + m_duration->count());
    m_until = until;
    if (now >= until) {
        m_duration.reset();
        return;
    }
    EpochMs due = now + m_interval.count();
    if (triesLeft) { // the time waited grows by the same factor with each of them
        const auto whole = double(m_duration->count());
        const double waited = std::max(whole - double(until - now), 1.0);
        const double next = waited * std::pow(whole / waited, 1.0 / double(std::max<qsizetype>(*triesLeft, 1)));
        due = std::max<EpochMs>(due, until - std::llround(whole - next));
    }
    m_due = std::min(due, until);
    m_interval = std::min<std::chrono::milliseconds>(2 * m_interval, longestInterval);
}

} // namespace dlo
