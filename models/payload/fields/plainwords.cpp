// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/plainwords.h"

#include "payload/fields/exactstring.h"

#include <algorithm>

namespace dlo {

QString textOfValue(QByteArrayView json)
{
    if (!json.startsWith('"'))
        return QString::fromUtf8(json);
    return exactstring::shown(exactstring::unescape(json));
}

QStringView withoutPadding(QStringView text)
{
    const auto isPadding = [](QChar c) { return c.isSpace() || c == u'\u200b' || c == u'\ufeff'; };
    while (!text.isEmpty() && isPadding(text.front()))
        text = text.sliced(1);
    while (!text.isEmpty() && isPadding(text.back()))
        text.chop(1);
    return text;
}

QString withoutStyle(QStringView text)
{
    text = withoutPadding(text);
    QString plain;
    plain.reserve(text.size());
    for (qsizetype at = 0; at < text.size(); ++at) {
        const QChar c = text[at];
        const bool separatesWords = (c == u'_' || c == u'-' || c == u' ' || c == u'.') && at > 0 && at + 1 < text.size()
            && !(text[at - 1].isDigit() && text[at + 1].isDigit());
        if (!separatesWords)
            plain += c.toLower();
    }
    return plain;
}

bool differsByOneLetter(QStringView a, QStringView b)
{
    const qsizetype common = std::ranges::mismatch(a, b).in1 - a.begin();
    a = a.sliced(common);
    b = b.sliced(common);
    while (!a.isEmpty() && !b.isEmpty() && a.back() == b.back()) {
        a.chop(1);
        b.chop(1);
    }
    const auto isLetter = [](QChar c) { return c.isLetter(); };
    const bool isSwap = a.size() == 2 && b.size() == 2 && a[0] == b[1] && a[1] == b[0];
    return (isSwap || std::max(a.size(), b.size()) == 1) && std::ranges::all_of(a, isLetter)
        && std::ranges::all_of(b, isLetter);
}

} // namespace dlo
