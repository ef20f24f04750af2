// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/json/jsonprecision.h"

#include "base/json/jsonscanner.h"

#include <algorithm>
#include <cmath>

namespace dlo {

namespace {

bool isNearPrecisionLimit(QByteArrayView number)
{
    constexpr int manyDigits = 14;
    constexpr int mostDigits = 17;
    const auto *const exponent = std::ranges::find_if(number, [](char c) { return c == 'e' || c == 'E'; });
    if (exponent == number.end() && !number.contains('.'))
        return false;
    const auto *const first = std::find_if(number.begin(), exponent, [](char c) { return c >= '1' && c <= '9'; });
    const auto digits = (exponent - first) - std::count(first, exponent, '.');
    const double magnitude = std::abs(number.toDouble());
    return digits <= mostDigits && (digits >= manyDigits || magnitude >= 1e15 || (digits > 0 && magnitude < 1e-300));
}

bool isBeyondIntegers(QByteArrayView number)
{
    bool fits = false;
    if (number.startsWith('-'))
        std::ignore = number.toLongLong(&fits);
    else
        std::ignore = number.toULongLong(&fits);
    return !fits;
}

bool hasNumberThat(bool (*matches)(QByteArrayView), QByteArrayView json)
{
    bool found = false;
    auto sink = [&](JsonTokenKind kind, qsizetype offset, qsizetype size) {
        found = found || (kind == JsonTokenKind::Number && matches(json.sliced(offset, size)));
    };
    static_cast<void>(JsonScanner(json, sink).run());
    return found;
}

} // namespace

bool hasInexactNumbers(QByteArrayView json)
{
    return hasNumberThat(isBeyondIntegers, json);
}

bool mayHaveRoundedNumbers(QByteArrayView json)
{
    return hasNumberThat(isNearPrecisionLimit, json);
}

} // namespace dlo
