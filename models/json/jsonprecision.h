// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArrayView>

namespace dlo {

/*! Whether \a json, as a parser with 64-bit integers and doubles has printed it, has a number near the limit of a
    double's precision: one with a fraction or exponent, and 14 or more digits or an extreme magnitude. A shorter number
    can also result from rounding (1.000000000000000001), but nothing shows that. Any thread. */
[[nodiscard]] bool mayHaveRoundedNumbers(QByteArrayView json);

} // namespace dlo
