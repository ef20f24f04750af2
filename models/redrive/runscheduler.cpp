// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/runscheduler.h"

namespace dlo {

std::optional<RunScheduler::Time> RunScheduler::nextDue(Time now) const
{
    if (m_lanes.hasNext())
        return now;
    return m_retries.empty() ? std::nullopt : std::optional(m_retries.top().first);
}

std::optional<RunScheduler::Row> RunScheduler::next(Time now)
{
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
