// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

namespace dlo {

//! A stretch of time that is looked at. What moves it keeps it in what can be looked at: from a minute to 90 days long,
//! and not ahead of the present. Pure.
struct DepthSpan
{
    static constexpr EpochMs least = 60'000;
    static constexpr EpochMs most = EpochMs(90) * 24 * 60 * 60 * 1000; //!< so long history is kept

    EpochMs from = 0;
    EpochMs to = 0;

    //! The last \a length before \a now.
    [[nodiscard]] static DepthSpan last(EpochMs length, EpochMs now);
    //! The shortest round period until \a now that begins somewhat more than \a age ago.
    [[nodiscard]] static DepthSpan reaching(EpochMs age, EpochMs now);
    [[nodiscard]] EpochMs length() const { return to - from; }
    [[nodiscard]] bool contains(EpochMs at) const { return at >= from && at <= to; }
    [[nodiscard]] bool contains(const DepthSpan &other) const { return other.from >= from && other.to <= to; }
    //! Later by \a by, or earlier. Until nothing of the last 90 days is left in it.
    [[nodiscard]] DepthSpan moved(EpochMs by, EpochMs now) const;
    //! \a factor times as long; \a at stays where it is, unless it would lie ahead.
    [[nodiscard]] DepthSpan zoomed(double factor, EpochMs at, EpochMs now) const;

    bool operator==(const DepthSpan &) const = default;
};

} // namespace dlo
