// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArrayView>

namespace dlo {

// Both are about JSON as a parser with 64-bit integers and doubles has printed it. Any thread.

//! Whether \a json has a number other than a 64-bit integer. Any such number can be the result of rounding:
//! 1.000000000000000001 is printed as 1.0.
[[nodiscard]] bool hasInexactNumbers(QByteArrayView json);
//! Whether one of those shows signs of it: 14 to 17 digits, or an extreme magnitude. No double is printed with more.
[[nodiscard]] bool mayHaveRoundedNumbers(QByteArrayView json);

} // namespace dlo
