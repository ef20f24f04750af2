// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/exactstring.h"

#include "base/json/jsonstring.h"
#include "base/json/jsonwrite.h"
#include "base/json/utf8.h"

namespace dlo::exactstring {

QByteArray unescape(QByteArrayView token)
{
    return jsonstring::unescape(token, jsonstring::LoneSurrogate::Keep);
}

QByteArray quoted(QByteArrayView text)
{
    QByteArray result = "\"";
    for (auto at = jsonstring::firstKeptSurrogate(text); at >= 0; at = jsonstring::firstKeptSurrogate(text)) {
        const QChar unit(char16_t(0xd000U | ((uchar(text[at + 1]) & 0x3fU) << 6U) | (uchar(text[at + 2]) & 0x3fU)));
        jsonwrite::appendEscaped(result, text.first(at), jsonwrite::ShortEscapes::All);
        result += jsonwrite::unicodeEscapes(QStringView(&unit, 1));
        text = text.sliced(at + 3);
    }
    jsonwrite::appendEscaped(result, text, jsonwrite::ShortEscapes::All);
    result += '"';
    return result;
}

bool means(QByteArrayView token, QByteArrayView text)
{
    const auto inside = jsonstring::content(token);
    if (!inside.isEmpty() && inside.front() != '\\' && !text.startsWith(inside.front())) {
        return false;
    }
    if (inside == text) {
        return !inside.contains('\\');
    }
    // An escape is never shorter than what it means.
    return inside.size() > text.size() && inside.contains('\\') && unescape(token) == text;
}

bool hasLoneSurrogate(QByteArrayView text)
{
    return jsonstring::firstKeptSurrogate(text) >= 0;
}

QString shown(QByteArrayView text)
{
    return utf8::toString(text);
}

Units units(QByteArrayView token)
{
    Units result;
    result.text.reserve(token.size());
    result.offsets.reserve(size_t(token.size()));
    quint32 at = 1;
    const auto plain = [&](QByteArrayView span) {
        result.text += utf8::toString(span);
        for (const char c : span) {
            if ((uchar(c) & 0xc0U) != 0x80U) {
                result.offsets.insert(result.offsets.end(), uchar(c) >= 0xf0 ? 2 : 1, at);
            }
            ++at;
        }
    };
    jsonstring::forEachPart(jsonstring::content(token), plain, [&](jsonstring::Escape escape) {
        result.text += QChar::fromUcs4(escape.character(jsonstring::LoneSurrogate::Replace));
        result.offsets.resize(size_t(result.text.size()), at);
        at += quint32(escape.size);
    });
    result.offsets.push_back(at);
    return result;
}

} // namespace dlo::exactstring
