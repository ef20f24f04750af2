// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/pacing/retryschedule.h"

#include <algorithm>

namespace dlo {

void RetrySchedule::notePaused(EpochMs now)
{
    if (!m_duration)
        return;
    const EpochMs until = m_until.value_or(now + m_duration->count());
    m_until = until;
    if (now >= until) {
        m_duration.reset();
        return;
    }
    m_due = std::min(now + m_interval.count(), until);
    m_interval = std::min<std::chrono::milliseconds>(2 * m_interval, longestInterval);
}

} // namespace dlo
