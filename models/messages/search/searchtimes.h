// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerclock.h"
#include "brokers/values.h"
#include "base/core/typedtime.h"

#include <QDateTime>
#include <QStringView>

#include <cstdint>
#include <optional>

namespace dlo {

//! From the first to before the second; an empty one has no end on that side.
struct SearchStretch
{
    std::optional<EpochMs> from = std::nullopt;
    std::optional<EpochMs> before = std::nullopt;
    bool isFromRelative = false; //!< a duration from now, by this computer's clock
    bool isBeforeRelative = false;

    //! With its relative ends by \a clock. A date or a time of day stands for what the broker reports.
    [[nodiscard]] SearchStretch by(const BrokerClock &clock) const;
    [[nodiscard]] bool has(EpochMs time) const { return (!from || time >= *from) && (!before || time < *before); }
    bool operator==(const SearchStretch &) const = default;
};

//! Which way from now a duration leads.
enum class TimeSense : std::uint8_t
{
    Back, //!< of what has been: "2h" are the last two hours
    Ahead, //!< of what will be: "2h" are the next two hours
};

/*! A stretch of time as it is written: a typedvalue::moment(), a typedvalue::duration() ("2h" are the last two hours),
   two of them with ".." between (from the first to the end of the second; either may be missing), or ">", ">=", "<" or
   "<=" before one; of a duration these speak of the age: ">2h" is longer ago than two hours, or, Ahead, later than in
   two hours. Local time is that of \a now. Nothing when it is none of these. */
[[nodiscard]] std::optional<SearchStretch> readStretch(QStringView text, const QDateTime &now,
                                                       TimeSense sense = TimeSense::Back);

//! Why readStretch() refuses \a text.
[[nodiscard]] typedvalue::TimeFault stretchFault(QStringView text, const QDateTime &now);

} // namespace dlo
