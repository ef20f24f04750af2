// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>

namespace dlo::practice {

//! Significant digits and the place of the decimal point of the shortest text that reads back as the same double.
struct Decimal
{
    QByteArray digits;
    int point = 0; //!< value = 0.digits * 10^point
};

//! \a value must be finite and not negative.
[[nodiscard]] Decimal shortestDecimal(double value);

//! In fixed notation while the point is within these places, else scientific with at least \a exponentDigits.
[[nodiscard]] QByteArray laidOut(const Decimal &decimal, int lowestPoint, int highestPoint, int exponentDigits);
//! A number token as the C++ broker writes it after a round through its database.
[[nodiscard]] QByteArray normalisedNumber(const QByteArray &token);

} // namespace dlo::practice
