// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queennumber.h"

#include <QLocale>

#include <algorithm>
#include <charconv>
#include <cmath>

namespace dlo::queen {

namespace {

//! The places before the decimal point up to which the broker's JSON library writes without an exponent, and the zeros
//! behind it.
constexpr int longestWhole = 15;
constexpr int mostZeros = 3;

template <typename Integer>
std::optional<QByteArray> exactly(QByteArrayView token)
{
    Integer value{};
    const auto read = std::from_chars(token.begin(), token.end(), value);
    if (read.ec != std::errc() || read.ptr != token.end())
        return std::nullopt;
    return QByteArray::number(value);
}

std::optional<QByteArray> wholeNumber(QByteArrayView token)
{
    return token.startsWith('-') ? exactly<qint64>(token) : exactly<quint64>(token);
}

//! 0.digits × 10^point
struct Decimal
{
    QByteArray digits;
    int point;
};

Decimal shortest(double magnitude)
{
    // "d.ddde±xx", the fewest digits that read back as the same double
    const auto text = QByteArray::number(magnitude, 'e', QLocale::FloatingPointShortest);
    const auto e = text.indexOf('e');
    auto digits = text.first(e).replace(".", "");
    while (digits.size() > 1 && digits.endsWith('0'))
        digits.chop(1);
    return {std::move(digits), text.sliced(e + 1).toInt() + 1};
}

QByteArray written(const Decimal &decimal)
{
    const auto &[digits, point] = decimal;
    const auto count = int(digits.size());
    if (point > 0 && point <= longestWhole) {
        return count <= point ? digits + QByteArray(point - count, '0') + ".0"
                              : digits.first(point) + '.' + digits.sliced(point);
    }
    if (point <= 0 && point >= -mostZeros)
        return "0." + QByteArray(-point, '0') + digits;
    const int exponent = point - 1;
    const auto mantissa = count == 1 ? digits : digits.first(1) + '.' + digits.sliced(1);
    return mantissa + (exponent < 0 ? "e-" : "e+") + QByteArray::number(std::abs(exponent)).rightJustified(2, '0');
}

} // namespace

std::optional<QByteArray> storedNumber(QByteArrayView token)
{
    const bool whole = std::ranges::none_of(token, [](char c) { return c == '.' || c == 'e' || c == 'E'; });
    if (whole) {
        if (auto exact = wholeNumber(token))
            return exact;
    }
    bool inRange = false;
    const double value = token.toDouble(&inRange); // 0 when it is too small
    if (!inRange && std::isinf(QString::fromLatin1(token).toDouble())) // QString gives infinity on overflow
        return std::nullopt;
    if (value == 0)
        return QByteArray("0.0"); // the database has no minus zero
    const auto decimal = shortest(std::abs(value));
    const QByteArray sign = value < 0 ? "-" : "";
    if (decimal.point > longestWhole) {
        // The database writes such a number out, and what then fits into 64 bits is read back as an integer.
        const auto all
            = sign + decimal.digits + QByteArray(std::max(decimal.point - int(decimal.digits.size()), 0), '0');
        if (auto exact = wholeNumber(all); exact && decimal.point >= int(decimal.digits.size()))
            return exact;
    }
    return sign + written(decimal);
}

} // namespace dlo::queen
