// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/requestrate.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>

namespace dlo {

namespace {

using Seconds = RequestRate::Time;

//! Longer than the burst that a token bucket usually allows, which is five seconds' worth at Queen's proxy.
constexpr Seconds rateMemory{10};
constexpr double ownShare = 0.4; //!< of the accepted rate; the application needs the rest
constexpr double lowestRate = 1;
constexpr double highestRate = 1000; //!< above it, the limit is forgotten
//! After the first reduction, the second, and all later ones.
constexpr std::array doublingTimes{Seconds(2), Seconds(120), Seconds(600)};
constexpr Seconds firstHold{0.5}; //!< doubled with each refusal in a row
constexpr Seconds longestOwnHold{8};
constexpr Seconds longestGap{60}; //!< between two refusals that count as in a row

} // namespace

std::optional<double> RequestRate::perSecond(Time now) const
{
    if (m_reductions == 0)
        return std::nullopt;
    const Time doubling = doublingTimes.at(std::min(std::size_t(m_reductions), doublingTimes.size()) - 1);
    const double rate = m_reducedRate * std::exp2(std::max(now - m_heldUntil, Time(0)) / doubling);
    return rate <= highestRate ? std::optional(rate) : std::nullopt;
}

RequestRate::Time RequestRate::nextSlot() const
{
    return std::max(m_nextSlot, m_heldUntil);
}

std::optional<RequestRate::Time> RequestRate::refusedSince() const
{
    return m_refusals > 0 ? std::optional(m_firstRefusal) : std::nullopt;
}

double RequestRate::recentlyAccepted(Time now) const
{
    return m_accepted * std::exp((m_acceptedAt - now) / rateMemory);
}

void RequestRate::noteSent(Time now)
{
    constexpr Time timerSlack{0.02}; // only a late timer is made up for
    const auto rate = perSecond(now);
    if (!rate)
        return;
    // With even gaps, an application that also sends on a timer can be refused every time, and this client never.
    m_jitter = std::fmod(m_jitter + std::numbers::phi, 1);
    m_nextSlot = std::max(nextSlot(), now - timerSlack) + Time(2 * m_jitter / *rate);
}

void RequestRate::noteAccepted(Time sentAt, Time now)
{
    m_accepted = recentlyAccepted(now) + 1;
    m_acceptedAt = now;
    if (sentAt > m_lastRefusal)
        m_refusals = 0;
}

void RequestRate::noteRefused(Time sentAt, Time now, Time retryAfter)
{
    if (sentAt > m_lastRefusal) {
        if (m_refusals == 0 || sentAt > m_heldUntil + longestGap) {
            const double accepted = recentlyAccepted(now) / rateMemory.count();
            // A client that hardly used its rate has learned nothing about the limit.
            const auto allowed = perSecond(now);
            m_reductions = allowed && accepted > *allowed / 8 ? m_reductions + 1 : 1;
            m_reducedRate = std::max(lowestRate, ownShare * accepted);
            m_refusals = 0;
            m_firstRefusal = now;
        }
        m_lastRefusal = now;
        retryAfter = std::max(retryAfter, std::min(firstHold * std::exp2(m_refusals++), longestOwnHold));
    }
    m_heldUntil = std::max(m_heldUntil, now + retryAfter);
}

} // namespace dlo
