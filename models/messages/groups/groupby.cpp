// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/groups/groupby.h"

#include "payload/fields/exactstring.h"

#include <QCryptographicHash>

#include <algorithm>
#include <string_view>
#include <utility>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

char letterOf(GroupValue::Kind kind)
{
    constexpr std::string_view letters = "tnloamvjpu";
    return letters[size_t(kind)];
}

//! Of all of \a bytes, in a length that is kept for every group.
QByteArray boundedKey(QByteArrayView bytes)
{
    if (bytes.size() <= GroupValue::longest)
        return bytes.toByteArray();
    return bytes.first(GroupValue::longest).toByteArray() + '\0'
        + QCryptographicHash::hash(bytes, QCryptographicHash::Sha256);
}

//! \a bytes: a text in the form of exactstring.
GroupValue textValue(GroupValue::Kind kind, QByteArrayView bytes)
{
    const auto isContinuation = [](char c) { return (static_cast<unsigned char>(c) & 0xc0U) == 0x80; };
    qsizetype kept = std::min(bytes.size(), GroupValue::longest);
    while (kept > 0 && kept < bytes.size() && isContinuation(bytes[kept]))
        --kept;
    GroupValue value{.kind = kind, .key = letterOf(kind) + boundedKey(bytes)};
    value.isWhole = kept == bytes.size() && !exactstring::hasLoneSurrogate(bytes);
    value.text = exactstring::shown(bytes.first(kept));
    return value;
}

} // namespace

std::expected<GroupBy, ChangeError> GroupBy::ofField(const QString &field)
{
    return FieldPath::parse(field).transform([](const FieldPath &path) { return GroupBy{Kind::Field, path}; });
}

QString GroupBy::id() const
{
    switch (kind) {
    case Kind::Signature:
        return u"signature"_s;
    case Kind::Queue:
        return u"queue"_s;
    case Kind::Group:
        return u"group"_s;
    case Kind::Partition:
        return u"partition"_s;
    case Kind::Field:
        break;
    }
    return u"field:"_s + field.text();
}

GroupValue GroupValue::ofText(const QString &text)
{
    if (text.isEmpty())
        return ofKind(Kind::Unknown);
    GroupValue value = textValue(Kind::Text, text.toUtf8());
    value.isWhole = value.isWhole && value.text == text; // half a character of UTF-16 is lost
    return value;
}

GroupValue GroupValue::ofBytes(QByteArrayView bytes)
{
    return textValue(Kind::Text, bytes);
}

GroupValue GroupValue::ofKind(Kind kind)
{
    return {.kind = kind, .key = QByteArray(1, letterOf(kind))};
}

GroupValue GroupValue::ofToken(QByteArrayView token)
{
    if (token.startsWith('"'))
        return textValue(Kind::Text, exactstring::unescape(token));
    if (token == "true" || token == "false" || token == "null")
        return textValue(Kind::Literal, token);
    GroupValue value = textValue(Kind::Number, token);
    value.key = letterOf(Kind::Number) + boundedKey(canonicalNumber(token));
    return value;
}

QByteArray canonicalNumber(QByteArrayView token)
{
    constexpr qsizetype longestExponent = 15;
    const auto e = std::ranges::find_if(token, [](char c) { return c == 'e' || c == 'E'; });
    const QByteArrayView mantissa = token.first(e - token.begin());
    qint64 exponent = 0;
    if (e != token.end()) {
        const QByteArrayView written = token.sliced(mantissa.size() + 1);
        if (written.size() > longestExponent)
            return token.toByteArray();
        exponent = written.startsWith('+') ? written.sliced(1).toLongLong() : written.toLongLong();
    }
    const bool negative = mantissa.startsWith('-');
    QByteArray digits;
    digits.reserve(mantissa.size());
    bool fraction = false;
    for (const char c : mantissa.sliced(negative ? 1 : 0)) {
        if (c == '.') {
            fraction = true;
            continue;
        }
        exponent -= fraction ? 1 : 0;
        if (c != '0' || !digits.isEmpty())
            digits.append(c);
    }
    if (digits.isEmpty())
        return "0"_ba;
    while (digits.endsWith('0')) {
        digits.chop(1);
        ++exponent;
    }
    return (negative ? "-"_ba : QByteArray()) + digits + 'e' + QByteArray::number(exponent);
}

} // namespace dlo
