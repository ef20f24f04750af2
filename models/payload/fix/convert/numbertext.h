// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/refusal.h"

//! Arithmetic on the digits of JSON numbers, never through a double. Pure functions, any thread.
namespace dlo::numbertext {

using Outcome = std::expected<QByteArray, Refusal::Code>;
inline constexpr int mostPlaces = 30;

//! \a number times ten to the power of \a exponent.
[[nodiscard]] Outcome scaled(QByteArrayView number, int exponent);
[[nodiscard]] Outcome rounded(QByteArrayView number, int places); //!< halves away from zero
[[nodiscard]] Outcome integer(QByteArrayView number); //!< refuses a fraction other than zero
//! The number in \a text, whose decimal sign is \a sign. The other sign, a space or an apostrophe may group thousands.
[[nodiscard]] Outcome withDecimalSign(const QString &text, QChar sign);

} // namespace dlo::numbertext
