// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/refusal.h"

#include <QDateTime>
#include <QTimeZone>

//! Reads and writes times in the formats of step::Convert, without losing digits. Pure functions, any thread.
namespace dlo::timetext {

inline constexpr QLatin1StringView iso{"iso"};
inline constexpr QLatin1StringView isoUtc{"iso-utc"};
inline constexpr QLatin1StringView isoLocal{"iso-local"};
inline constexpr QLatin1StringView isoDate{"yyyy-MM-dd"};
inline constexpr QLatin1StringView seconds{"seconds"};
inline constexpr QLatin1StringView milliseconds{"milliseconds"};

struct Time
{
    QDateTime clock = {}; //!< as written, in whole seconds; its own zone is always UTC
    QString fraction = {}; //!< digits
    std::optional<int> offset = std::nullopt; //!< seconds ahead of UTC
    bool hasTimeOfDay = true;
    bool spellsZeroOffset = false; //!< as "+00:00"
};

[[nodiscard]] bool isFormat(const QString &format);
[[nodiscard]] QTimeZone zoneNamed(const QString &name); //!< invalid if there is none
[[nodiscard]] QString offsetText(int offset); //!< "+02:00"

[[nodiscard]] std::optional<Time> read(const QString &text, const QString &format);
//! A JSON value. \a zone is for a time without an offset, and may be invalid.
[[nodiscard]] std::expected<QByteArray, Refusal::Code> write(Time time, const QString &format, const QTimeZone &zone);

//! The common formats in which \a text is a time; two if day and month could be swapped.
[[nodiscard]] QStringList formatsOf(const QString &text);

} // namespace dlo::timetext
