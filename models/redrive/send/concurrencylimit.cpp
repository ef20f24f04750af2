// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/send/concurrencylimit.h"

#include <algorithm>

namespace dlo {

ConcurrencyLimit::ConcurrencyLimit(int start, bool isAutomatic)
    : m_start(start)
    , m_isAutomatic(isAutomatic)
    , m_size(start)
{ }

void ConcurrencyLimit::setBroker(const Capabilities &can, RedriveAction action)
{
    const auto messagesIn = [](int requests, int perRequest) { return std::min(requests * perRequest, mostMessages); };
    const int removals = can.removalsAtOnce > 0 ? can.removalsAtOnce : mostRequests;
    m_mostDeletes = can.settlement == Settlement::Delete ? messagesIn(removals, can.deletesPerRequest) : mostMessages;
    if (action == RedriveAction::Remove)
        m_ceiling = m_mostDeletes;
    else
        m_ceiling = action == RedriveAction::Replay ? removals : messagesIn(mostRequests, can.pushed.perRequest);
    m_ignoresDistance = can.pushed.isFindable;
    if (m_isAutomatic && can.removalsAtOnce > 0) {
        m_start = std::min(m_start, m_ceiling);
        m_size = std::min<double>(m_size, m_ceiling);
    }
}

void ConcurrencyLimit::noteResponse(std::chrono::microseconds duration, const std::optional<Error> &error)
{
    constexpr double messagesPerSecond = 2500; // about what the journal can record
    constexpr double growth = 3; // for each response, so fourfold in each round trip
    if (!m_isAutomatic)
        return;
    if (m_staleResponses > 0) {
        --m_staleResponses;
    } else if (!error) {
        // A slow response may mean a busy broker, so only the fastest one counts as its distance.
        m_fastest = std::min(m_fastest, duration);
        const double wanted = std::clamp<double>(std::chrono::duration<double>(m_fastest).count() * messagesPerSecond,
                                                 m_start, ceiling());
        m_size = std::min(m_ignoresDistance ? ceiling() : wanted, m_size + (m_wasThrottled ? 1 / m_size : growth));
    } else if (error->kind == ErrorKind::RateLimited || error->kind == ErrorKind::Unavailable
               || error->kind == ErrorKind::Timeout) {
        m_staleResponses = messages() - 1;
        m_size = std::max(1.0, m_size / 2);
        m_wasThrottled = true;
    }
}

std::optional<int> ConcurrencyLimit::deletes() const
{
    return m_isAutomatic ? std::optional(std::min(messages(), m_mostDeletes)) : std::nullopt;
}

} // namespace dlo
