// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QLatin1StringView>

#include <span>

//! The text that replaces masked values, and the check that keeps it from being sent. Pure functions, any thread.
namespace dlo::maskmarker {

//! ASCII that JSON never escapes, so that it is still recognisable after a copy and paste.
inline constexpr QLatin1StringView text{"***MASKED***"};
inline constexpr QByteArrayView bytes{text};
//! The code with which a request that contains the marker is refused.
inline constexpr QLatin1StringView refusalCode{"masked-text"};

//! The marker of the \a number-th masked field of a message, from 1. A fix tells the fields apart by it.
[[nodiscard]] QByteArray numbered(qsizetype number);
[[nodiscard]] bool isMarker(const QString &value); //!< with or without a number
//! Anywhere in what a publish of \a letter would send.
[[nodiscard]] bool isIn(const DeadLetter &letter);

//! Whether \a payload or \a headers contain the marker more often than \a original does. Also looks through base64,
//! URL encoding, JSON strings and compression, because a payload can be edited through those.
[[nodiscard]] bool isIntroduced(const DeadLetter &original, const QByteArray &payload, std::span<const Header> headers);

} // namespace dlo::maskmarker
