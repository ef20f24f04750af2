// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/reprint.h"

#include "practice/jsondoc.h"
#include "practice/jsonout.h"
#include "practice/normalise.h"
#include "practice/profiles.h"

#include "base/json/jsoncheck.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>

namespace dlo::practice {

namespace {

constexpr int queenLevels = 127;
constexpr int jsonbLevels = 6000; // approximate: PostgreSQL's limit depends on its stack size
constexpr qsizetype jsonbWholeDigits = 131'072;
constexpr qsizetype jsonbFractionDigits = 16'383;
constexpr qsizetype largestPower = std::numeric_limits<double>::max_exponent10;

//! Views into a valid JSON number.
struct NumberParts
{
    bool negative = false;
    QByteArrayView whole;
    QByteArrayView fraction;
    std::optional<int> exponent;
};

NumberParts splitNumber(QByteArrayView token)
{
    NumberParts parts;
    parts.negative = token.startsWith('-');
    token = token.sliced(parts.negative ? 1 : 0);
    if (const qsizetype e = std::max(token.indexOf('e'), token.indexOf('E')); e >= 0) {
        parts.exponent
            = int(std::clamp(doubleOf(token.sliced(token[e + 1] == '+' ? e + 2 : e + 1).toByteArray()), -1e9, 1e9));
        token.truncate(e);
    }
    const qsizetype point = token.indexOf('.');
    parts.whole = point < 0 ? token : token.first(point);
    parts.fraction = point < 0 ? QByteArrayView() : token.sliced(point + 1);
    return parts;
}

std::optional<QByteArray> jsonbNumber(const QByteArray &token)
{
    const NumberParts parts = splitNumber(token);
    const qsizetype scale = parts.fraction.size() - parts.exponent.value_or(0);
    QByteArray digits = parts.whole.toByteArray().append(parts.fraction);
    while (digits.startsWith('0'))
        digits.remove(0, 1);
    const bool zero = digits.isEmpty();
    if (scale > jsonbFractionDigits || (!zero && digits.size() - scale > jsonbWholeDigits))
        return std::nullopt;
    if (scale > 0) {
        digits = digits.rightJustified(scale + 1, '0');
        digits.insert(digits.size() - scale, '.');
    } else {
        digits.append(zero ? 1 : -scale, '0');
    }
    if (parts.negative && !zero)
        digits.prepend('-');
    return digits;
}

//! Appends as many of \a digits to \a significand as fit, and returns how many that were.
qsizetype takeDigits(quint64 &significand, QByteArrayView digits)
{
    qsizetype taken = 0;
    for (; taken < digits.size(); ++taken) {
        const auto digit = quint64(digits[taken] - '0');
        if (significand > (std::numeric_limits<quint64>::max() - digit) / 10)
            break;
        significand = significand * 10 + digit;
    }
    return taken;
}

//! Both operands and the result are rounded, which is why Queen can change the last digit of an ordinary double.
double timesPowerOfTen(double value, qsizetype power)
{
    static const auto powers = [] {
        std::array<double, largestPower + 1> table{};
        for (int n = 0; double &entry : table)
            entry = doubleOf("1e" + QByteArray::number(n++));
        return table;
    }();
    while (power != 0 && value != 0 && std::isfinite(value)) {
        const qsizetype step = std::clamp(power, -largestPower, largestPower);
        value = step > 0 ? value * powers.at(std::size_t(step)) : value / powers.at(std::size_t(-step));
        power -= step;
    }
    return value;
}

std::optional<QByteArray> reprintedNumber(const QByteArray &token)
{
    const NumberParts parts = splitNumber(token);
    quint64 significand = 0;
    const qsizetype dropped = parts.whole.size() - takeDigits(significand, parts.whole);
    const bool signFits = !parts.negative || (significand > 0 && significand <= quint64(1) << 63U);
    if (dropped == 0 && parts.fraction.isEmpty() && !parts.exponent && signFits)
        return token;
    const qsizetype decimals = takeDigits(significand, parts.fraction);
    const double value = timesPowerOfTen(double(significand), parts.exponent.value_or(0) + dropped - decimals);
    if (!std::isfinite(value))
        return std::nullopt;
    return laidOut(shortestDecimal(value), -4, 16, 1).prepend(parts.negative ? "-" : "");
}

//! Prints a document as it is after PostgreSQL, Queen, or both in that order have parsed it.
struct Reprinter
{
    bool jsonb = false;
    bool queen = false;
    bool isCpp = false; //!< with \c queen: the C++ broker, which has its own way with numbers
    QByteArray out = {};

    std::optional<QByteArray> print(const QByteArray &json, int levels)
    {
        const auto doc = JsonDoc::parse(json, JsonDoc::Rules::Verbatim);
        out.reserve(json.size());
        if (!doc || doc->hasLoneSurrogate() || (jsonb && doc->hasNulCharacter()) || !write(doc->root(), levels))
            return std::nullopt;
        return out == json ? json : out; // an unchanged payload shares its memory
    }

    bool write(JsonDoc::Value value, int levels)
    {
        if (value.isObject())
            return levels > 0 && writeObject(value, levels - 1);
        if (value.isArray())
            return levels > 0 && writeArray(value, levels - 1);
        const QByteArray token = value.raw();
        if (value.is(JsonDoc::Kind::Number))
            return writeNumber(token);
        out += token.contains('\\') ? quoted(value.text()) : token;
        return true;
    }

    bool writeNumber(const QByteArray &token)
    {
        auto number = jsonb ? jsonbNumber(token) : std::optional(token);
        if (isCpp)
            number = normalisedNumber(token);
        else if (queen)
            number = number.and_then(reprintedNumber);
        out += number.value_or(QByteArray());
        return number.has_value();
    }

    void separate(char separator)
    {
        out += separator;
        if (!queen)
            out += ' ';
    }

    bool writeArray(JsonDoc::Value array, int levels)
    {
        out += '[';
        for (bool first = true; const JsonDoc::Value element : array.children()) {
            if (!std::exchange(first, false))
                separate(',');
            if (!write(element, levels))
                return false;
        }
        out += ']';
        return true;
    }

    bool writeObject(JsonDoc::Value object, int levels)
    {
        auto members = object.members();
        std::ranges::stable_sort(members, [this](const auto &a, const auto &b) {
            return queen || a.first.size() == b.first.size() ? a.first < b.first : a.first.size() < b.first.size();
        });
        out += '{';
        for (std::size_t i = 0; i < members.size(); ++i) {
            const bool last = i + 1 == members.size();
            if (!last && members[i].first == members[i + 1].first)
                continue;
            out += quoted(members[i].first);
            separate(':');
            if (!write(members[i].second, levels))
                return false;
            if (!last)
                separate(',');
        }
        out += '}';
        return true;
    }
};

} // namespace

std::optional<QByteArray> reprinted(const QByteArray &json)
{
    return Reprinter{.queen = true}.print(json, queenLevels);
}

std::optional<QByteArray> reprintedFromJsonb(const QByteArray &json, int enclosingLevels)
{
    return Reprinter{.jsonb = true, .queen = true}.print(json, queenLevels - enclosingLevels);
}

std::optional<QByteArray> jsonbText(const QByteArray &json)
{
    return Reprinter{.jsonb = true}.print(json, jsonbLevels);
}

std::optional<QByteArray> normalised(JsonDoc::Value value)
{
    Reprinter printer{.queen = true, .isCpp = true};
    if (!printer.write(value, jsonbLevels) || jsoncheck::check(printer.out).nulCharacter >= 0)
        return std::nullopt;
    return printer.out;
}

QByteArray displayedPayload(Profile profile, const QByteArray &json)
{
    if (!isRust(profile))
        return json;
    const auto printed = reprinted(json);
    if (!printed)
        return isRaft(profile) && !json.isEmpty() ? quoted(json) : QByteArray("null");
    return profile >= Profile::Raft27 ? json : *printed;
}

} // namespace dlo::practice
