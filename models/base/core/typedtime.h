// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QDateTime>
#include <QString>

#include <chrono>
#include <cstdint>
#include <expected>
#include <optional>

//! Reads times and durations in every spelling that the program prints. Each function accepts unwrapped() text. Pure.
namespace dlo::typedvalue {

//! The day, minute, second or millisecond that a text names, in epoch milliseconds.
struct Moment
{
    qint64 from = 0;
    qint64 before = 0;
    bool operator==(const Moment &) const = default;
};

enum class TimeFault : std::uint8_t
{
    NotATime,
    AmbiguousDate, //!< "01/02/2026": the fix is to write year-month-day
    UnknownZone, //!< an abbreviation that is not local and may mean several zones: the fix is to write the offset
};

/*! "2026-07-01", optionally followed by "T" or a space and "10:15", "10:15:30" or "10:15:30.123", and by "Z", "UTC",
   "+02:00", the local zone's abbreviation or "Europe/Berlin"; "01.07.2026" for the date; a time alone, which is on the
   day of \a now; "now", "today", "yesterday", "tomorrow"; epoch seconds (10 digits) or milliseconds (13). A time
   without a zone is in that of \a now. */
[[nodiscard]] std::expected<Moment, TimeFault> moment(QStringView text, const QDateTime &now);

/*! "90min", "1h30m", "1 h 30 min", "1.5h", "2 days", "250 ms", "3 Stunden", "PT1H30M". A bare number counts in
   \a bareUnit, and is refused without one. */
[[nodiscard]] std::optional<std::chrono::milliseconds> duration(QStringView text,
                                                                std::optional<std::chrono::milliseconds> bareUnit = {});

//! A duration() that may say that it is past: "2 h ago", "vor 2 Std.".
[[nodiscard]] std::optional<std::chrono::milliseconds> age(QStringView text);

//! The start of a moment(), or an age() before \a now.
[[nodiscard]] std::expected<qint64, TimeFault> pastTime(QStringView text, const QDateTime &now);

} // namespace dlo::typedvalue
