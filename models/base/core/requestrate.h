// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <chrono>
#include <optional>

namespace dlo {

/*! When one server may get the next request. There is no limit until it throttles one. From then on the rate is a part
    of what it has recently accepted, and recovers with time: quickly at first, because a burst says little about the
    limit, and slowly once the limit was met again. The application shares that limit, so it must be met rarely.

    Pure: all times are given, by a clock that does not go back. */
class RequestRate
{
public:
    using Time = std::chrono::duration<double>;

    [[nodiscard]] std::optional<double> perSecond(Time now) const; //!< nothing: unlimited
    [[nodiscard]] Time nextSlot() const;
    //! The end of the pause after the latest refusal.
    [[nodiscard]] Time heldUntil() const { return m_heldUntil; }
    //! Set while the server refuses every request.
    [[nodiscard]] std::optional<Time> refusedSince() const;

    void noteSent(Time now);
    void noteAccepted(Time sentAt, Time now);
    void noteRefused(Time sentAt, Time now, Time retryAfter);

private:
    [[nodiscard]] double recentlyAccepted(Time now) const;

    double m_accepted = 0; //!< as of m_acceptedAt; older requests weigh less
    Time m_acceptedAt{0};
    double m_reducedRate = 0;
    double m_jitter = 0; //!< evenly spread from 0 to 1
    int m_reductions = 0;
    int m_refusals = 0; //!< in a row; requests that were in flight together count once
    Time m_firstRefusal{0};
    Time m_lastRefusal = Time::min();
    Time m_heldUntil{0};
    Time m_nextSlot{0};
};

} // namespace dlo
