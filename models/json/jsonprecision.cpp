// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "json/jsonprecision.h"

#include "json/jsonscanner.h"

#include <algorithm>
#include <cmath>

namespace dlo {

namespace {

bool isNearPrecisionLimit(QByteArrayView number)
{
    constexpr int manyDigits = 14;
    const auto *const exponent = std::ranges::find_if(number, [](char c) { return c == 'e' || c == 'E'; });
    if (exponent == number.end() && !number.contains('.'))
        return false;
    const auto *const first = std::find_if(number.begin(), exponent, [](char c) { return c >= '1' && c <= '9'; });
    const auto digits = (exponent - first) - std::count(first, exponent, '.');
    const double magnitude = std::abs(number.toDouble());
    return digits >= manyDigits || magnitude >= 1e15 || (digits > 0 && magnitude < 1e-300);
}

} // namespace

bool mayHaveRoundedNumbers(QByteArrayView json)
{
    bool found = false;
    auto sink = [&](JsonTokenKind kind, qsizetype offset, qsizetype size) {
        found = found || (kind == JsonTokenKind::Number && isNearPrecisionLimit(json.sliced(offset, size)));
    };
    static_cast<void>(JsonScanner(json, sink).run());
    return found;
}

} // namespace dlo
