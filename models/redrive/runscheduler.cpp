// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/runscheduler.h"
#include "brokers/messageidentity.h"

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
         m_retries.pop()) {
        m_lanes.requeue(m_retries.top().second);
        m_lanes.ended(m_retries.top().second);
    }
    if (m_retries.empty() || m_retries.top().first > now)
        return m_lanes.hasNext() ? std::optional(m_lanes.next()) : std::nullopt;
    const Row row = m_retries.top().second;
    m_retries.pop();
    return row;
}

bool RunScheduler::lockMessage(const LetterKey &letter, Row row)
{
    const auto message = addressOf(letter);
    if (!message)
        return true;
    const auto found = m_waiting.find(*message);
    if (found == m_waiting.end()) {
        m_waiting.insert(*message, {});
        return true;
    }
    found->push_back(row);
    m_lanes.waitFor(row);
    return false;
}

void RunScheduler::unlockMessage(const LetterKey &letter)
{
    for (const Row sibling : m_waiting.take(addressOf(letter).value_or(LetterKey())))
        retry(sibling);
}

} // namespace dlo
