// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/exchange/jsonmemberwrite.h"

#include <QLocale>

#include <algorithm>
#include <array>
#include <charconv>

namespace dlo::jsonmember {

namespace {

void appendUtf16(QByteArray &out, QStringView text)
{
    QByteArray units;
    units.reserve(text.size() * 2);
    for (const QChar c : text) {
        units += char(c.cell());
        units += char(c.row());
    }
    out += '"';
    out += units.toBase64();
    out += '"';
}

//! A string value. A byte order mark at its beginning is written as an escape: some readers would leave it out.
void appendString(QByteArray &out, QByteArrayView utf8)
{
    constexpr QByteArrayView mark("\xEF\xBB\xBF");
    const bool marked = utf8.startsWith(mark);
    out += marked ? "\"\\ufeff" : "\"";
    jsonwrite::appendEscaped(out, marked ? utf8.sliced(mark.size()) : utf8);
    out += '"';
}

//! Writes a short member that needs no escapes in one step, as most are. False for any other.
template <typename Unit>
bool appendPlain(QByteArray &out, QByteArrayView name, std::basic_string_view<Unit> value, QByteArrayView quote)
{
    constexpr qsizetype longest = 200;
    constexpr qsizetype punctuation = 6;
    if (name.size() + std::ssize(value) > longest)
        return false;
    std::array<char, longest + punctuation> member; // NOLINT(cppcoreguidelines-pro-type-member-init): written first
    char *to = member.data();
    bool isPlain = true;
    const auto copy = [&](const auto &units) {
        for (const auto unit : units) {
            isPlain &= unit >= ' ' && unit <= '~' && unit != '"' && unit != '\\';
            *to++ = char(unit);
        }
    };
    if (!out.endsWith('{'))
        *to++ = ',';
    *to++ = '"';
    copy(name);
    *to++ = '"';
    *to++ = ':';
    to = std::ranges::copy(quote, to).out;
    copy(value);
    to = std::ranges::copy(quote, to).out;
    if (isPlain)
        out.append(member.data(), to - member.data());
    return isPlain;
}

void appendToken(QByteArray &out, QByteArrayView name, std::string_view token)
{
    if (appendPlain(out, name, token, {}))
        return;
    appendName(out, name);
    out += QByteArrayView(token);
}

} // namespace

void appendNull(QByteArray &out, QByteArrayView name)
{
    appendToken(out, name, "null");
}

void appendText(QByteArray &out, QByteArrayView name, const QString &text)
{
    if (appendPlain(out, name, std::u16string_view(QStringView(text)), "\""))
        return;
    if (text.isValidUtf16()) {
        appendName(out, name);
        appendString(out, text.toUtf8());
    } else {
        appendName(out, name.toByteArray() + "Utf16Base64");
        appendUtf16(out, text);
    }
}

void appendText(QByteArray &out, QByteArrayView name, const std::optional<QString> &text)
{
    if (text)
        return appendText(out, name, *text);
    appendNull(out, name);
}

void appendNumber(QByteArray &out, QByteArrayView name, const std::optional<qint64> &number)
{
    if (!number)
        return appendNull(out, name);
    std::array<char, std::numeric_limits<qint64>::digits10 + 2> digits{};
    appendToken(out, name, {digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), *number).ptr});
}

void appendReal(QByteArray &out, QByteArrayView name, const std::optional<double> &number)
{
    appendName(out, name);
    out += number ? QByteArray::number(*number, 'g', QLocale::FloatingPointShortest) : QByteArray("null");
}

void appendFlag(QByteArray &out, QByteArrayView name, bool flag)
{
    appendToken(out, name, flag ? "true" : "false");
}

void appendBytes(QByteArray &out, QByteArrayView name, QByteArrayView bytes)
{
    if (appendPlain(out, name, std::string_view(bytes.data(), size_t(bytes.size())), "\""))
        return;
    if (bytes.isValidUtf8()) {
        appendName(out, name);
        appendString(out, bytes);
    } else {
        appendName(out, name.toByteArray() + "Base64");
        out += '"';
        out += QByteArray::fromRawData(bytes.data(), bytes.size()).toBase64();
        out += '"';
    }
}

void appendBytesOrNull(QByteArray &out, QByteArrayView name, const std::optional<QByteArray> &bytes)
{
    if (bytes)
        return appendBytes(out, name, *bytes);
    appendNull(out, name);
}

} // namespace dlo::jsonmember
