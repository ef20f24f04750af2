// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/runscheduler.h"

namespace dlo {

std::optional<RunScheduler::Time> RunScheduler::nextDue(Time now)
{
    if (m_lanes.hasNext())
        return now;
    return m_retries.empty() ? std::nullopt : std::optional(m_retries.top().first);
}

std::optional<RunScheduler::Row> RunScheduler::next(Time now)
{
    for (; m_lanes.isPipelined() && !m_retries.empty() && m_retries.top().first <= now
         && !m_lanes.isStopped(m_retries.top().second);
         m_retries.pop())
        m_lanes.giveBack(m_retries.top().second);
    if (m_retries.empty() || m_retries.top().first > now)
        return m_lanes.hasNext() ? std::optional(m_lanes.next()) : std::nullopt;
    const Row row = m_retries.top().second;
    m_retries.pop();
    return row;
}

void RunScheduler::unlockMessage(const LetterKey &letter)
{
    for (const Row sibling : m_siblings.leave(letter))
        retry(sibling);
}

} // namespace dlo
