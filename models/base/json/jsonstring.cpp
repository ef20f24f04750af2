// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/json/jsonstring.h"

#include "base/json/utf8.h"

#include <charconv>
#include <string_view>

namespace dlo::jsonstring {

namespace {

//! The \\uXXXX at the start of \a text.
Escape readUnit(QByteArrayView text)
{
    if (text.size() < 6 || text[0] != '\\' || text[1] != 'u')
        return {};
    quint16 unit = 0;
    const char *const end = text.data() + 6;
    return std::from_chars(text.data() + 2, end, unit, 16).ptr == end ? Escape{.code = unit, .size = 6} : Escape();
}

} // namespace

Escape readEscape(QByteArrayView text)
{
    constexpr std::string_view names = "\"\\/nrtbf";
    constexpr std::string_view meanings = "\"\\/\n\r\t\b\f";
    if (text.size() < 2)
        return {};
    for (size_t i = 0; i < names.size(); ++i) {
        if (names[i] == text[1])
            return {.code = uchar(meanings[i]), .size = 2};
    }
    const auto first = readUnit(text);
    const auto second = QChar::isHighSurrogate(first.code) ? readUnit(text.sliced(6)) : Escape();
    if (!QChar::isLowSurrogate(second.code))
        return first;
    return {.code = QChar::surrogateToUcs4(char16_t(first.code), char16_t(second.code)), .size = 12};
}

QByteArray resolveEscapes(QByteArrayView text, LoneSurrogate policy)
{
    if (!text.contains('\\'))
        return text.toByteArray();
    QByteArray result(text.size(), Qt::Uninitialized); // an escape is longer than its character
    char *to = result.data();
    forEachPart(
        text, [&](QByteArrayView plain) { to = std::ranges::copy(plain, to).out; },
        [&](Escape escape) { to = utf8::write(to, escape.character(policy)); });
    result.truncate(to - result.constData());
    return result;
}

qsizetype firstLoneSurrogate(QByteArrayView json, qsizetype from)
{
    for (auto at = json.indexOf('\\', from); at >= 0;) {
        const auto escape = readEscape(json.sliced(at));
        if (escape.isLoneSurrogate())
            return at;
        at = json.indexOf('\\', at + std::max(escape.size, 1));
    }
    return -1;
}

qsizetype firstKeptSurrogate(QByteArrayView text)
{
    // In UTF-8 nothing else begins with ED A0..BF.
    for (auto at = text.indexOf('\xed'); at >= 0 && at + 2 < text.size(); at = text.indexOf('\xed', at + 1)) {
        if (uchar(text[at + 1]) >= 0xa0)
            return at;
    }
    return -1;
}

} // namespace dlo::jsonstring
