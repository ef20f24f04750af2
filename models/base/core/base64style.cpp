// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/base64style.h"

#include <QByteArrayList>

#include <algorithm>

namespace dlo {

namespace {

template <typename Combine>
Base64Style combined(const Base64Style &one, const Base64Style &other, Combine combine)
{
    return {combine(one.isUrlSafe, other.isUrlSafe), combine(one.isPadded, other.isPadded),
            combine(one.lineLength, other.lineLength), combine(one.hasCrLf, other.hasCrLf)};
}

} // namespace

Base64Style Base64Style::of(QByteArrayView text)
{
    Base64Style style;
    if (text.contains('-') || text.contains('_'))
        style.isUrlSafe = true;
    else if (text.contains('+') || text.contains('/'))
        style.isUrlSafe = false;
    const auto letters = std::ranges::count_if(
        text, [](char c) { return c != '=' && c != '\n' && c != '\r' && c != ' ' && c != '\t'; });
    if (letters % 4 != 0)
        style.isPadded = text.contains('=');
    if (const qsizetype lineEnd = text.indexOf('\n'); lineEnd >= 0) {
        style.hasCrLf = text.first(lineEnd).endsWith('\r');
        const qsizetype length = lineEnd - (style.hasCrLf == true ? 1 : 0);
        if (length > 0 && !text.sliced(lineEnd).trimmed().isEmpty())
            style.lineLength = int(length);
    }
    return style;
}

std::optional<Base64Style> Base64Style::fromText(const QByteArray &words)
{
    Base64Style style;
    for (const QByteArray &word : words.simplified().split(' ')) {
        if (word == "url" || word == "standard")
            style.isUrlSafe = word == "url";
        else if (word == "padded" || word == "unpadded")
            style.isPadded = word == "padded";
        else if (word == "crlf" || word == "lf")
            style.hasCrLf = word == "crlf";
        else if (word.toInt() > 0)
            style.lineLength = word.toInt();
        else
            return std::nullopt;
    }
    return style;
}

QByteArray Base64Style::toText() const
{
    QByteArrayList words;
    if (isUrlSafe)
        words += *isUrlSafe ? "url" : "standard";
    if (isPadded)
        words += *isPadded ? "padded" : "unpadded";
    if (lineLength)
        words += QByteArray::number(*lineLength);
    if (hasCrLf)
        words += *hasCrLf ? "crlf" : "lf";
    return words.join(' ');
}

Base64Style Base64Style::orElse(const Base64Style &other) const
{
    return combined(*this, other, [](const auto &own, const auto &fallback) { return own ? own : fallback; });
}

Base64Style Base64Style::agreeingWith(const Base64Style &other) const
{
    return combined(*this, other,
                    [](const auto &own, const auto &seen) { return seen && seen != own ? std::nullopt : own; });
}

Base64Style SpellingSurvey::differing(const Base64Style &seen, const Base64Style &first)
{
    return combined(seen, first,
                    [](const auto &now, const auto &before) { return now == before ? std::nullopt : now; });
}

} // namespace dlo
