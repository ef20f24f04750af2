// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/normalise.h"

#include "practice/jsondoc.h"

#include <array>
#include <charconv>
#include <cstdlib>

namespace dlo::practice {

namespace {

QByteArray exponent(int e)
{
    QByteArray out = e < 0 ? "e-" : "e+";
    const QByteArray digits = QByteArray::number(std::abs(e));
    return out + digits.rightJustified(2, '0');
}

//! nlohmann's layout: fixed between 1e-4 and 1e15, else scientific with two digits of exponent at least.
QByteArray laidOut(const Decimal &decimal)
{
    const auto count = int(decimal.digits.size());
    const int point = decimal.point;
    if (count <= point && point <= 15)
        return decimal.digits + QByteArray(point - count, '0') + ".0";
    if (0 < point && point <= 15)
        return decimal.digits.left(point) + '.' + decimal.digits.mid(point);
    if (-4 < point && point <= 0)
        return "0." + QByteArray(-point, '0') + decimal.digits;
    const QByteArray mantissa = count == 1 ? decimal.digits : decimal.digits.left(1) + '.' + decimal.digits.mid(1);
    return mantissa + exponent(point - 1);
}

template <typename Int>
std::optional<QByteArray> asInteger(const QByteArray &digits)
{
    Int number{};
    const auto [end, problem] = std::from_chars(digits.cbegin(), digits.cend(), number);
    if (problem != std::errc() || end != digits.cend())
        return std::nullopt;
    return QByteArray::number(number);
}

} // namespace

Decimal shortestDecimal(double value)
{
    std::array<char, 40> buffer{};
    const auto [end, problem]
        = std::to_chars(buffer.data(), buffer.data() + buffer.size(), value, std::chars_format::scientific);
    const QByteArray text(buffer.data(), end - buffer.data());
    const qsizetype e = text.indexOf('e');
    QByteArray digits = text.left(e);
    digits.replace(".", "");
    while (digits.size() > 1 && digits.endsWith('0'))
        digits.chop(1);
    return {digits, text.mid(e + 1).toInt() + 1};
}

QByteArray normalisedNumber(const QByteArray &token)
{
    if (token == "-0")
        return "0";
    if (!token.contains('.') && !token.contains('e') && !token.contains('E')) {
        if (const auto exact = token.startsWith('-') ? asInteger<qint64>(token) : asInteger<quint64>(token))
            return *exact;
    }
    const double value = doubleOf(token);
    if (value == 0)
        return "0.0"; // the database's numeric has no minus zero
    const bool negative = value < 0;
    const Decimal decimal = shortestDecimal(negative ? -value : value);
    QByteArray text = laidOut(decimal);
    if (text.contains("e+") && decimal.digits.size() <= decimal.point) {
        // The database writes it out without an exponent, and what then fits into 64 bits is read back as an integer.
        QByteArray digits = decimal.digits + QByteArray(decimal.point - decimal.digits.size(), '0');
        if (negative)
            digits.prepend('-');
        if (const auto exact = negative ? asInteger<qint64>(digits) : asInteger<quint64>(digits))
            return *exact;
    }
    return negative ? '-' + text : text;
}

} // namespace dlo::practice
