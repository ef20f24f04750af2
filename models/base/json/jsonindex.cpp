// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/json/jsonindex.h"

#include "base/core/messagememo.h"
#include "base/json/jsonpointer.h"
#include "base/json/jsonscanner.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace dlo {

// Inlined into the scanner, the sink's tests of the kind fold away.
[[gnu::flatten]] std::expected<JsonIndex, JsonError> JsonIndex::scan(const QByteArray &json, int levels)
{
    std::vector<Place> tokens;
    constexpr qsizetype mostOfDenseText = 4096; // tokens; compact JSON has one in three bytes or so
    tokens.reserve(size_t(std::max(json.size() / 8, std::min(json.size() / 2, mostOfDenseText)) + 4));
    int depth = 0;
    int deepest = 0;
    Token open = 0; // the innermost open bracket; until it closes, its size links to the one around it
    const auto add = [&](JsonTokenKind kind, qsizetype offset, qsizetype size) {
        if (opensContainer(kind)) {
            size = std::exchange(open, Token(tokens.size()));
        } else if (closesContainer(kind)) {
            open = std::exchange(tokens[open].size, Token(tokens.size()));
        }
        tokens.push_back({.offset = quint32(offset), .size = quint32(size)});
    };
    auto sink = [&](JsonTokenKind kind, qsizetype offset, qsizetype size) {
        depth -= closesContainer(kind) ? 1 : 0;
        if (depth <= levels) {
            add(kind, offset, size);
        }
        if (opensContainer(kind)) {
            deepest = std::max(deepest, ++depth);
        }
    };
    if (!JsonScanner(json, sink).run().result) {
        return std::unexpected(jsontext::validate(json).error()); // with line and column
    }
    const auto shared = std::make_shared<const std::vector<Place>>(std::move(tokens));
    JsonIndex result;
    result.m_tokens = {shared, shared->data()};
    result.m_count = Token(shared->size());
    result.m_depth = deepest;
    return result;
}

std::expected<JsonIndex, JsonError> JsonIndex::of(QByteArray text, int levels)
{
    if (constexpr auto longest = std::numeric_limits<quint32>::max(); std::cmp_greater(text.size(), longest)) {
        return std::unexpected(JsonError{.code = JsonError::Code::UnexpectedEnd, .offset = qsizetype(longest)});
    }
    auto index = MessageMemo::get(text, levels, [levels](const QByteArray &json) { return scan(json, levels); });
    if (index) {
        index->m_text = std::move(text);
    }
    return index;
}

JsonTokenKind JsonIndex::kind(Token token) const
{
    switch (byteAt(token)) {
    case '"':
        return JsonTokenKind::String;
    case '{':
        return JsonTokenKind::OpenObject;
    case '}':
        return JsonTokenKind::CloseObject;
    case '[':
        return JsonTokenKind::OpenArray;
    case ']':
        return JsonTokenKind::CloseArray;
    case ':':
        return JsonTokenKind::Colon;
    case ',':
        return JsonTokenKind::Comma;
    case 't':
    case 'f':
    case 'n':
        return JsonTokenKind::Literal;
    default:
        return JsonTokenKind::Number;
    }
}

bool JsonIndex::beginsValue(Token token) const
{
    switch (kind(token)) {
    case JsonTokenKind::CloseObject:
    case JsonTokenKind::CloseArray:
    case JsonTokenKind::Colon:
    case JsonTokenKind::Comma:
        return false;
    default:
        return !isName(token);
    }
}

QByteArrayView JsonIndex::gap(Token token) const
{
    const auto from = token == 0 ? 0 : end(token - 1);
    const auto to = token == count() ? m_text.size() : begin(token);
    return QByteArrayView(m_text).sliced(from, to - from);
}

std::vector<JsonIndex::Token> JsonIndex::values(Token container) const
{
    std::vector<Token> result;
    forEach(container, [&result](Token /*name*/, Token value) {
        result.push_back(value);
        return true;
    });
    return result;
}

QString JsonIndex::pointerOf(Token value) const
{
    QString result;
    for (Token at = 0; at != value && isContainer(at);) {
        Token found = at;
        qsizetype index = 0;
        QString segment;
        forEach(at, [&](Token name, Token child) {
            if (last(child) < value) {
                ++index;
                return true;
            }
            if (name <= value) {
                segment = name != child
                    ? utf8::toString(jsonstring::unescape(token(name), jsonstring::LoneSurrogate::Keep))
                    : QString::number(index);
                found = child;
            }
            return false;
        });
        if (found == at) {
            break;
        }
        result += jsonpointer::step(segment);
        at = found;
    }
    return result;
}

} // namespace dlo
