// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/pointerpattern.h"

#include "payload/fields/exactstring.h"
#include "base/json/jsonpointer.h"

#include <QVarLengthArray>

namespace dlo::pointerpattern {

std::expected<std::vector<JsonIndex::Token>, Refusal::Code> select(const JsonIndex &document,
                                                                   std::span<const QByteArray> pattern,
                                                                   JsonIndex::Token from)
{
    QVarLengthArray<JsonIndex::Token, 64> found{from};
    QVarLengthArray<JsonIndex::Token, 64> next;
    for (const QByteArray &segment : pattern) {
        next.clear();
        for (const JsonIndex::Token container : found) {
            if (!document.isContainer(container))
                continue;
            const bool isObject = document.isObject(container);
            const auto wanted = isObject ? std::nullopt : pointerpath::index(segment);
            const qsizetype earlier = next.size();
            const bool takesAll = !isObject && segment == "*";
            size_t position = 0;
            document.forEach(container, [&](JsonIndex::Token name, JsonIndex::Token value) {
                if (isObject ? exactstring::means(document.token(name), segment) : takesAll || wanted == position)
                    next.push_back(value);
                ++position;
                return true;
            });
            if (isObject && next.size() > earlier + 1)
                return std::unexpected(Refusal::Code::Ambiguous);
        }
        found = next;
    }
    return std::vector(found.cbegin(), found.cend());
}

std::vector<JsonIndex::Token> values(const JsonIndex &document, const QString &pattern)
{
    const auto segments = pointerpath::parse(pattern.toUtf8());
    if (!segments)
        return {};
    return select(document, *segments).value_or(std::vector<JsonIndex::Token>());
}

QString of(const JsonIndex &document, const QString &pointer)
{
    auto segments = pointerpath::parse(pointer.toUtf8()).value_or(pointerpath::Segments());
    // In Celery's [args, kwargs, options], each position has its own meaning.
    const bool isTuple = document.isArray(0) && document.isArray(1) && document.last(1) + 2 < document.count()
        && document.isObject(document.last(1) + 2);
    std::optional<JsonIndex::Token> at = 0;
    for (auto segment = segments.begin(); at && segment != segments.end(); ++segment) {
        const bool isIndex = document.isArray(*at) && !(*at == 0 && isTuple);
        at = pointerpath::find(document, std::span(segment, 1), *at);
        if (isIndex)
            *segment = "*";
    }
    return pointerpath::write(segments);
}

QString parentOf(const QString &pattern)
{
    return pattern.left(pattern.lastIndexOf(u'/'));
}

QString nameOf(const QString &pattern)
{
    QStringView rest = pattern;
    while (rest.endsWith(u"/*"))
        rest.chop(2);
    const auto last = rest.startsWith(u'/') ? jsonpointer::parse(rest.sliced(rest.lastIndexOf(u'/'))) : std::nullopt;
    return last ? last->front() : QString();
}

} // namespace dlo::pointerpattern
