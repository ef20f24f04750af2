// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/json/jsonlayout.h"

#include <algorithm>

namespace dlo {

JsonLayout::JsonLayout(const JsonIndex &document, Token sample)
    : m_document(document)
    , m_sample(std::min(sample, document.count()))
{
    for (Token i = 1; i < m_sample && m_minified; ++i) {
        m_minified = document.gap(i).isEmpty();
    }
}

JsonLayout::Place JsonLayout::placeOf(JsonTokenKind left, JsonTokenKind right)
{
    if (right == JsonTokenKind::Colon) {
        return Place::BeforeColon;
    }
    if (left == JsonTokenKind::Colon) {
        return Place::AfterColon;
    }
    if (right == JsonTokenKind::Comma) {
        return Place::BeforeComma;
    }
    if (closesContainer(right)) {
        return opensContainer(left) ? Place::Empty : Place::BeforeClose;
    }
    return opensContainer(left) ? Place::AfterOpen : Place::AfterComma;
}

void JsonLayout::learn()
{
    int depth = opensContainer(m_document.kind(0)) ? 1 : 0;
    for (Token i = 1; i < m_sample; ++i) {
        const auto kind = m_document.kind(i);
        depth -= closesContainer(kind) ? 1 : 0;
        note(placeOf(m_document.kind(i - 1), kind), depth, m_document.gap(i));
        depth += opensContainer(kind) ? 1 : 0;
    }
}

void JsonLayout::note(Place place, int depth, QByteArrayView gap)
{
    if (const auto [at, isNew] = m_byPlace.try_emplace(place); isNew) {
        at->second = gap.toByteArray();
    }
    if (!breaksLines(place)) {
        return;
    }
    if (const auto [at, isNew] = m_byDepth.try_emplace({place, depth}); isNew) {
        at->second = gap.toByteArray();
    }
    const auto lineFeed = gap.lastIndexOf('\n');
    if (lineFeed < 0) {
        return;
    }
    if (m_lineEnd.isEmpty()) {
        m_lineEnd = lineFeed > 0 && gap[lineFeed - 1] == '\r' ? "\r\n" : "\n";
    }
    const auto indent = gap.sliced(lineFeed + 1);
    if (!m_indentKnown && depth > 0 && indent.size() % depth == 0) {
        m_indent = indent.first(indent.size() / depth).toByteArray();
        m_indentKnown = true;
    }
}

int JsonLayout::gapOfNeighbour(const JsonIndex &document, JsonTokenKind left, JsonTokenKind right, int leftIndex,
                               int rightIndex)
{
    const auto place = placeOf(left, right);
    const auto sameIn = [&](int index) {
        return index > 0 && Token(index) < document.count()
            && placeOf(document.kind(Token(index - 1)), document.kind(Token(index))) == place;
    };
    if (sameIn(rightIndex)) {
        return rightIndex;
    }
    return leftIndex >= 0 && sameIn(leftIndex + 1) ? leftIndex + 1 : -1;
}

QByteArray JsonLayout::between(JsonTokenKind left, JsonTokenKind right, int depth)
{
    if (m_minified) {
        return {};
    }
    if (m_byPlace.empty()) {
        learn();
    }
    const auto place = placeOf(left, right);
    if (breaksLines(place)) {
        for (const auto alike : {place, Place::AfterComma, Place::AfterOpen}) {
            const auto found = m_byDepth.find({alike, depth});
            if (found != m_byDepth.end() && (alike == place || found->second.contains('\n'))) {
                return found->second;
            }
        }
        if (!m_lineEnd.isEmpty()) {
            return m_lineEnd + m_indent.repeated(depth);
        }
    }
    if (const auto found = m_byPlace.find(place); found != m_byPlace.end()) {
        return found->second;
    }
    // Nothing like it in the original: after a comma and a colon people write the same.
    if (place == Place::AfterComma || place == Place::AfterColon) {
        const auto found = m_byPlace.find(place == Place::AfterComma ? Place::AfterColon : Place::AfterComma);
        return found != m_byPlace.end() && !found->second.contains('\n') ? found->second : QByteArray(" ");
    }
    return {};
}

std::optional<QByteArray> JsonLayout::write(const JsonIndex &source, Token value, int depth, bool oneLine)
{
    QByteArray result;
    const auto last = source.last(value);
    auto before = source.kind(value);
    result += source.token(value);
    depth += opensContainer(before) ? 1 : 0;
    for (auto i = value + 1; i <= last; ++i) {
        const auto kind = source.kind(i);
        depth -= closesContainer(kind) ? 1 : 0;
        const auto gap = between(before, kind, std::min(depth, jsontext::maxIndentDepth));
        if (!oneLine || !gap.contains('\n')) {
            result += gap;
        } else if (before == JsonTokenKind::Comma || before == JsonTokenKind::Colon) {
            result += ' ';
        }
        result += source.token(i);
        if (result.size() > JsonIndex::maxText) {
            return std::nullopt;
        }
        depth += opensContainer(kind) ? 1 : 0;
        before = kind;
    }
    return result;
}

} // namespace dlo
