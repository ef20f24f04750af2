// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/json/jsonwrite.h"

#include "base/json/jsonstring.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace dlo::jsonwrite {

namespace {

constexpr qsizetype longestEscape = 6;

char *writeUnit(char *to, unsigned unit)
{
    *to++ = '\\';
    *to++ = 'u';
    for (const unsigned shift : {12U, 8U, 4U, 0U})
        *to++ = "0123456789abcdef"[(unit >> shift) & 15U];
    return to;
}

char *writeEscape(char *to, char c, ShortEscapes escapes)
{
    if (c != '"' && c != '\\') {
        const std::string_view named = escapes == ShortEscapes::All ? "\n\r\t\b\f" : "\n\r\t";
        const auto index = escapes == ShortEscapes::None ? std::string_view::npos : named.find(c);
        if (index == std::string_view::npos)
            return writeUnit(to, uchar(c));
        c = "nrtbf"[index];
    }
    *to++ = '\\';
    *to++ = c;
    return to;
}

} // namespace

void appendEscaped(QByteArray &out, QByteArrayView text, ShortEscapes escapes)
{
    // JSON inside a string has a quote every few bytes: short spans are collected here and appended together.
    std::array<char, 2048> buffer;
    char *to = buffer.data();
    for (const char *at = text.begin(); at != text.end();) {
        const char *const stop = jsonstring::skipPlain<jsonstring::PlainBytes::Any>(at, text.end());
        if (stop - at + longestEscape > buffer.data() + buffer.size() - to) {
            out.append(buffer.data(), to - buffer.data()).append(at, stop - at);
            to = buffer.data();
        } else {
            to = std::copy(at, stop, to);
        }
        at = stop;
        if (at != text.end())
            to = writeEscape(to, *at++, escapes);
    }
    out.append(buffer.data(), to - buffer.data());
}

void appendString(QByteArray &out, QByteArrayView text, ShortEscapes escapes)
{
    out += '"';
    appendEscaped(out, text, escapes);
    out += '"';
}

void appendString(QByteArray &out, const QString &text)
{
    // toUtf8() writes '?' for half a surrogate pair, which would look like the sender's own.
    QString whole = text;
    for (qsizetype i = 0; i < whole.size(); ++i) {
        if (whole.at(i).isHighSurrogate() && i + 1 < whole.size() && whole.at(i + 1).isLowSurrogate())
            ++i;
        else if (whole.at(i).isSurrogate())
            whole[i] = QChar::ReplacementCharacter;
    }
    appendString(out, QByteArrayView(whole.toUtf8()));
}

void appendName(QByteArray &out, QByteArrayView name)
{
    if (!out.endsWith('{'))
        out += ',';
    appendString(out, name);
    out += ':';
}

void appendMember(QByteArray &out, QByteArrayView name, const QString &text)
{
    appendName(out, name);
    appendString(out, text);
}

QByteArray unicodeEscapes(QStringView text)
{
    QByteArray result(text.size() * longestEscape, Qt::Uninitialized);
    char *to = result.data();
    for (const QChar unit : text)
        to = writeUnit(to, unit.unicode());
    return result;
}

} // namespace dlo::jsonwrite
