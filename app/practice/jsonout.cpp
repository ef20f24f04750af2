// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/jsonout.h"

#include "base/json/jsonwrite.h"

namespace dlo::practice {

QByteArray quoted(QByteArrayView utf8)
{
    QByteArray out;
    out.reserve(utf8.size() + 2);
    jsonwrite::appendString(out, utf8, jsonwrite::ShortEscapes::All);
    return out;
}

QByteArray quotedOrNull(const QByteArray &utf8)
{
    return utf8.isNull() ? QByteArrayLiteral("null") : quoted(utf8);
}

void ObjectWriter::appendTo(QByteArray &out)
{
    if (m_sorted)
        std::ranges::stable_sort(m_members, {}, &std::pair<QByteArrayView, QByteArray>::first);
    out += '{';
    bool first = true;
    for (const auto &[key, json] : m_members) {
        if (!first)
            out += ',';
        first = false;
        out += '"';
        out += key;
        out += "\":";
        out += json;
    }
    out += '}';
}

QByteArray ObjectWriter::take()
{
    constexpr qsizetype punctuation = 4;
    qsizetype size = punctuation;
    for (const auto &[key, json] : m_members)
        size += key.size() + json.size() + punctuation;
    QByteArray out;
    out.reserve(size);
    appendTo(out);
    return out;
}

} // namespace dlo::practice
