// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/pointerpath.h"

#include "payload/fields/exactstring.h"
#include "base/json/jsonpointer.h"

#include <algorithm>

namespace dlo::pointerpath {

std::optional<Segments> parse(QByteArrayView pointer)
{
    if (pointer.startsWith('/') && !pointer.contains('~')) {
        Segments segments;
        segments.reserve(size_t(pointer.count('/')));
        for (const QLatin1StringView name : QLatin1StringView(pointer.sliced(1)).tokenize(QLatin1Char('/')))
            segments.emplace_back(name.data(), name.size());
        return segments;
    }
    // Latin-1 carries any bytes through a QString unchanged.
    return jsonpointer::parse(QString::fromLatin1(pointer)).transform([](const std::vector<QString> &names) {
        Segments result(names.size());
        std::ranges::transform(names, result.begin(), [](const QString &name) { return name.toLatin1(); });
        return result;
    });
}

QString write(std::span<const QByteArray> segments)
{
    QString result;
    for (const auto &segment : segments) {
        result += jsonpointer::step(exactstring::shown(segment));
    }
    return result;
}

bool isInside(std::span<const QByteArray> of, std::span<const QByteArray> around)
{
    return of.size() > around.size() && std::ranges::equal(of.first(around.size()), around);
}

std::optional<size_t> index(QByteArrayView segment)
{
    constexpr qsizetype most = 9; // digits; no array is longer
    if (segment.isEmpty() || segment.size() > most || (segment.size() > 1 && segment[0] == '0')) {
        return std::nullopt;
    }
    size_t result = 0;
    for (const char c : segment) {
        if (c < '0' || c > '9') {
            return std::nullopt;
        }
        result = result * 10 + size_t(c - '0');
    }
    return result;
}

std::optional<JsonIndex::Token> find(const JsonIndex &document, std::span<const QByteArray> segments,
                                     JsonIndex::Token from)
{
    for (const QByteArray &segment : segments) {
        if (!document.isContainer(from))
            return std::nullopt;
        int found = 0;
        size_t position = 0;
        const auto wanted = index(segment);
        document.forEach(from, [&](JsonIndex::Token name, JsonIndex::Token value) {
            if (name == value ? wanted == position++ : exactstring::means(document.token(name), segment)) {
                from = value;
                ++found;
            }
            return true;
        });
        if (found != 1)
            return std::nullopt;
    }
    return from;
}

} // namespace dlo::pointerpath
