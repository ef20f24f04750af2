// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "masking/maskrules.h"

#include "change/exactstring.h"
#include "change/jsonpath/parser.h"
#include "change/jsonpath/select.h"
#include "change/pointerpath.h"

#include <algorithm>

namespace dlo {

namespace {

QStringList withoutBlanks(const QStringList &entries)
{
    QStringList result;
    for (const QString &entry : entries) {
        if (!entry.trimmed().isEmpty())
            result.append(entry.trimmed());
    }
    result.removeDuplicates();
    return result;
}

//! Follows every member of a name, because an object may repeat it.
std::vector<JsonIndex::Token> valuesAtPointer(const JsonIndex &document, const pointerpath::Segments &pointer)
{
    std::vector<JsonIndex::Token> values{0};
    for (const QByteArray &segment : pointer) {
        const auto index = pointerpath::index(segment);
        std::vector<JsonIndex::Token> children;
        for (const auto parent : values) {
            if (!document.isContainer(parent))
                continue;
            size_t position = 0;
            document.forEach(parent, [&](JsonIndex::Token name, JsonIndex::Token value) {
                if (document.isObject(parent) ? exactstring::means(document.token(name), segment) : index == position++)
                    children.push_back(value);
                return true;
            });
        }
        values = std::move(children);
    }
    return values;
}

} // namespace

struct MaskRules::Parsed
{
    std::vector<pointerpath::Segments> pointers;
    std::vector<jsonpath::Query> queries;
    bool isValid = true;

    explicit Parsed(const QStringList &paths)
    {
        for (const QString &path : paths) {
            if (auto pointer = path.startsWith(u'/') ? pointerpath::parse(path.toUtf8()) : std::nullopt)
                pointers.push_back(*std::move(pointer));
            else if (auto query = jsonpath::parse(path.toUtf8()))
                queries.push_back(*std::move(query));
            else
                isValid = false;
        }
    }
};

MaskRules::MaskRules(const QStringList &paths, const QStringList &headers)
    : m_paths(withoutBlanks(paths))
    , m_headers(withoutBlanks(headers))
    , m_parsed(m_paths.isEmpty() ? nullptr : std::make_shared<const Parsed>(m_paths))
{ }

bool MaskRules::isValidPath(const QString &path)
{
    return Parsed({path.trimmed()}).isValid;
}

bool MaskRules::masksHeader(const QString &name) const
{
    return m_headers.contains(name.trimmed(), Qt::CaseInsensitive);
}

std::optional<std::vector<JsonIndex::Token>> MaskRules::select(const JsonIndex &document) const
{
    std::vector<JsonIndex::Token> selected;
    if (!m_parsed)
        return selected;
    if (!m_parsed->isValid)
        return std::nullopt;
    for (const auto &pointer : m_parsed->pointers) {
        const auto values = valuesAtPointer(document, pointer);
        selected.insert(selected.end(), values.begin(), values.end());
    }
    // In proportion to the payload, because small ones are masked while their rows are painted.
    Work work(std::min(Work::most, 1'000'000 + 100 * qint64(document.text().size())));
    for (const auto &query : m_parsed->queries) {
        const auto values = jsonpath::select(document, query, work);
        if (!values)
            return std::nullopt;
        selected.insert(selected.end(), values->begin(), values->end());
    }
    return selected;
}

bool MaskRules::mayMask(const QString &pointer, bool isContainer) const
{
    if (!m_parsed)
        return false;
    const auto segments = pointerpath::parse(pointer.toUtf8());
    if (!m_parsed->isValid || !segments)
        return true;
    const auto overlaps = [&](const pointerpath::Segments &rule) {
        const auto [inRule, inPointer] = std::ranges::mismatch(rule, *segments);
        return inRule == rule.end() || inPointer == segments->end();
    };
    // A query selects only values whose pointers contain all of its names.
    const auto isPossible = [&](const jsonpath::Segment &step) {
        return std::ranges::any_of(step.selectors, [&](const jsonpath::Selector &selector) {
            return selector.kind != jsonpath::Selector::Kind::Name || std::ranges::contains(*segments, selector.name);
        });
    };
    const auto maySelect
        = [&](const jsonpath::Query &query) { return isContainer || std::ranges::all_of(query.segments, isPossible); };
    return std::ranges::any_of(m_parsed->pointers, overlaps) || std::ranges::any_of(m_parsed->queries, maySelect);
}

} // namespace dlo
