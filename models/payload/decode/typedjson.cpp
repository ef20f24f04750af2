// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/decode/typedjson.h"

#include "base/json/jsonpointer.h"
#include "payload/decode/binaryjson.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>
#include <limits>

namespace dlo::codec::typed {

namespace {

template <typename Float>
using BitsOf = std::conditional_t<sizeof(Float) == 4, quint32, quint64>;

//! The string in an object that has only the member \a name.
std::optional<QByteArray> onlyMember(const JsonValues &json, Index at, QByteArrayView name)
{
    return json.isObject(at) && json.last(at) == at + 4 ? json.memberString(at, name) : std::nullopt;
}

void negateBigEndian(QByteArray &number)
{
    unsigned carry = 1;
    for (auto at = number.size(); at-- > 0;) {
        carry += quint8(~quint8(number[at]));
        number[at] = char(carry);
        carry >>= 8U;
    }
}

bool hasSignBit(char byte)
{
    return (quint8(byte) & 0x80U) != 0;
}

} // namespace

std::unexpected<DecodeProblem> invalid(const JsonValues &json, Index at, QByteArrayView expected)
{
    return std::unexpected(DecodeProblem{.code = Code::InvalidField,
                                         .offset = json.begin(at),
                                         .pointer = json.pointerOf(at),
                                         .expected = QString::fromUtf8(expected).left(200)});
}

std::unexpected<DecodeProblem> memberProblem(Code code, const JsonValues &json, Index object, QByteArrayView name)
{
    return std::unexpected(
        DecodeProblem{.code = code,
                      .offset = json.begin(json.member(object, name).value_or(object)),
                      .pointer = json.pointerOf(object) + jsonpointer::step(QString::fromUtf8(name))});
}

template <typename Float>
void writeFloat(JsonWriter &out, Float value)
{
    const auto bits = std::bit_cast<BitsOf<Float>>(value);
    if (std::isnan(value) && bits != std::bit_cast<BitsOf<Float>>(std::numeric_limits<Float>::quiet_NaN())) {
        out.object("$numberDouble", QByteArray("NaN:" + QByteArray::number(bits, 16)));
        return;
    }
    auto wide = double(value);
    if (sizeof(Float) == 4 && std::isfinite(value)) { // 0.1, not 0.10000000149011612
        std::array<char, 32> digits{};
        const char *end = std::to_chars(digits.data(), digits.data() + digits.size(), value).ptr;
        std::from_chars(digits.data(), end, wide);
    }
    out.number(wide);
}

template <typename Float>
std::optional<Float> readFloat(const JsonValues &json, Index at)
{
    using Limits = std::numeric_limits<Float>;
    if (json.kind(at) == JsonTokenKind::Number) {
        Float value = 0;
        const auto digits = json.token(at);
        const bool fits = std::from_chars(digits.begin(), digits.end(), value).ec == std::errc();
        return fits ? std::optional(value) : std::nullopt;
    }
    const QByteArray word = onlyMember(json, at, "$numberDouble").value_or(QByteArray());
    if (word == "NaN") {
        return Limits::quiet_NaN();
    }
    if (word == "Infinity" || word == "-Infinity") {
        return word.startsWith('-') ? -Limits::infinity() : Limits::infinity();
    }
    const auto value = std::bit_cast<Float>(BitsOf<Float>(word.mid(4).toULongLong(nullptr, 16)));
    return word.startsWith("NaN:") && std::isnan(value) ? std::optional(value) : std::nullopt;
}

template void writeFloat(JsonWriter &, float);
template void writeFloat(JsonWriter &, double);
template std::optional<float> readFloat(const JsonValues &, Index);
template std::optional<double> readFloat(const JsonValues &, Index);

std::optional<QByteArray> readBytes(const JsonValues &json, Index at, QByteArrayView name)
{
    return fromBase64(onlyMember(json, at, name));
}

std::optional<QByteArray> readText(const JsonValues &json, Index at)
{
    return json.isString(at) ? json.string(at) : readBytes(json, at, "$textBase64");
}

std::optional<bool> readBoolean(const JsonValues &json, Index at)
{
    const bool isBoolean = json.kind(at) == JsonTokenKind::Literal && !json.isNull(at);
    return isBoolean ? std::optional(json.token(at).front() == 't') : std::nullopt;
}

void writeKey(JsonWriter &out, QByteArrayView key)
{
    if (key.isValidUtf8() && !key.startsWith(keyPrefix)) {
        out.key(key);
    } else {
        out.key(key.toByteArray().toBase64().prepend(keyPrefix));
    }
}

std::optional<QByteArray> readKey(const JsonValues &json, Index name)
{
    const QByteArray key = json.string(name);
    return key.startsWith(keyPrefix) ? fromBase64(key.sliced(keyPrefix.size())) : key;
}

std::optional<QByteArray> decimalText(QByteArrayView unscaled, int precision, int scale)
{
    if (unscaled.isEmpty() || unscaled.size() > maxPrecision) {
        return std::nullopt;
    }
    const bool negative = hasSignBit(unscaled.front());
    QByteArray magnitude = unscaled.toByteArray();
    if (negative) {
        negateBigEndian(magnitude);
    }
    constexpr int groupDigits = 9;
    constexpr quint64 groupBase = 1'000'000'000;
    std::vector<quint64> groups; // the least significant first
    for (const char byte : std::as_const(magnitude)) {
        quint64 carry = quint8(byte);
        for (quint64 &group : groups) {
            carry += group << 8U;
            group = carry % groupBase;
            carry /= groupBase;
        }
        if (carry > 0) {
            groups.push_back(carry);
        }
        if (std::ssize(groups) > precision / groupDigits + 1) {
            return std::nullopt;
        }
    }
    QByteArray digits;
    for (auto group = groups.rbegin(); group != groups.rend(); ++group) {
        digits += QByteArray::number(*group).rightJustified(digits.isEmpty() ? 0 : groupDigits, '0');
    }
    if (digits.size() > precision) {
        return std::nullopt;
    }
    digits = digits.rightJustified(scale + 1, '0');
    if (scale > 0) {
        digits.insert(digits.size() - scale, '.');
    }
    return negative ? digits.prepend('-') : digits;
}

std::optional<QByteArray> decimalBytes(QByteArrayView number, int precision, int scale)
{
    const bool negative = number.startsWith('-');
    QByteArray digits = number.sliced(negative ? 1 : 0).toByteArray().toLower();
    qint64 shift = scale;
    if (const auto exponentAt = digits.indexOf('e'); exponentAt >= 0) {
        bool fits = false;
        shift += digits.sliced(exponentAt + 1).toInt(&fits);
        if (!fits) {
            return std::nullopt;
        }
        digits.truncate(exponentAt);
    }
    if (const auto point = digits.indexOf('.'); point >= 0) {
        digits.remove(point, 1);
        shift -= digits.size() - point;
    }
    for (; digits.endsWith('0'); ++shift) {
        digits.chop(1);
    }
    digits.remove(0, std::ranges::find_if(std::as_const(digits), [](char c) { return c != '0'; }) - digits.cbegin());
    if (digits.isEmpty()) {
        return QByteArray(1, '\0');
    }
    if (shift < 0 || digits.size() + shift > precision) {
        return std::nullopt;
    }
    digits.append(shift, '0');
    QByteArray bytes(digits.size() / 2 + 2, '\0');
    for (const char digit : std::as_const(digits)) {
        auto carry = unsigned(digit - '0');
        for (auto at = bytes.size(); at-- > 0; carry >>= 8U) {
            carry += 10U * quint8(bytes[at]);
            bytes[at] = char(carry);
        }
    }
    if (negative) {
        negateBigEndian(bytes);
    }
    while (bytes.size() > 1 && bytes.at(0) == (negative ? '\xff' : '\0') && hasSignBit(bytes.at(1)) == negative) {
        bytes.remove(0, 1);
    }
    return bytes;
}

} // namespace dlo::codec::typed
