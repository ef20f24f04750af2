// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/normalise.h"

#include "practice/jsondoc.h"

#include <array>
#include <charconv>
#include <cstdlib>

namespace dlo::practice {

namespace {

//! Nothing unless \a digits are an integer of 64 bits.
std::optional<QByteArray> asInteger(const QByteArray &digits)
{
    bool fits = false;
    const QByteArray exact = digits.startsWith('-') ? QByteArray::number(digits.toLongLong(&fits))
                                                    : QByteArray::number(digits.toULongLong(&fits));
    return fits ? std::optional(exact) : std::nullopt;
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

QByteArray laidOut(const Decimal &decimal, int lowestPoint, int highestPoint, int exponentDigits)
{
    const auto &[digits, point] = decimal;
    if (point < lowestPoint || point > highestPoint) {
        const QByteArray mantissa = digits.size() == 1 ? digits : digits.left(1) + '.' + digits.mid(1);
        return mantissa + (point > 0 ? "e+" : "e-")
            + QByteArray::number(std::abs(point - 1)).rightJustified(exponentDigits, '0');
    }
    if (point <= 0)
        return "0." + QByteArray(-point, '0') + digits;
    if (digits.size() <= point)
        return digits.leftJustified(point, '0') + ".0";
    return digits.left(point) + '.' + digits.mid(point);
}

QByteArray normalisedNumber(const QByteArray &token)
{
    if (token == "-0")
        return "0";
    if (const auto exact = asInteger(token))
        return *exact;
    const double value = doubleOf(token);
    if (value == 0)
        return "0.0"; // the database's numeric has no minus zero
    const bool negative = value < 0;
    const Decimal decimal = shortestDecimal(negative ? -value : value);
    QByteArray text = laidOut(decimal, -3, 15, 2); // as nlohmann-json does
    if (text.contains("e+") && decimal.digits.size() <= decimal.point) {
        // The database writes it out without an exponent, and what then fits into 64 bits is read back as an integer.
        QByteArray digits = decimal.digits + QByteArray(decimal.point - decimal.digits.size(), '0');
        if (negative)
            digits.prepend('-');
        if (const auto exact = asInteger(digits))
            return *exact;
    }
    return negative ? '-' + text : text;
}

} // namespace dlo::practice
