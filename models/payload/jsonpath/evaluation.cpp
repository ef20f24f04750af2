// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/jsonpath/evaluation.h"

#include "payload/fields/exactstring.h"
#include "payload/fields/jsondecimal.h"
#include "payload/fields/jsonequal.h"
#include "payload/jsonpath/iregexp.h"
#include "base/json/utf8.h"

#include <algorithm>

namespace dlo::jsonpath {

namespace {

bool isString(const QByteArray &literal)
{
    return literal.startsWith('"');
}

bool isNumber(const QByteArray &literal)
{
    return literal[0] == '-' || (literal[0] >= '0' && literal[0] <= '9');
}

} // namespace

//! Always false.
bool Evaluation::stop(Refusal::Code code, Token at)
{
    if (!m_stop) {
        m_stop = Stop{.code = code, .at = at};
    }
    return false;
}

void Evaluation::apply(const Segment &segment, Token node, std::vector<Token> &out)
{
    const auto last = segment.descendants ? m_document.last(node) : node;
    for (auto at = node; at <= last && !m_stop; ++at) {
        if (!charge(1, node) || !m_document.isContainer(at)) {
            continue;
        }
        for (const auto &selector : segment.selectors) {
            apply(selector, at, out);
        }
    }
}

void Evaluation::apply(const Selector &selector, Token node, std::vector<Token> &out)
{
    using Kind = Selector::Kind;
    switch (selector.kind) {
    case Kind::Name:
        byName(selector.name, node, out);
        break;
    case Kind::Index:
        if (m_document.isArray(node)) {
            const auto all = elements(node);
            const auto index = selector.index < 0 ? selector.index + qint64(all.size()) : selector.index;
            if (index >= 0 && index < qint64(all.size())) {
                out.push_back(all[size_t(index)]);
            }
        }
        break;
    case Kind::Slice:
        if (m_document.isArray(node)) {
            slice(selector, node, out);
        }
        break;
    case Kind::Wildcard:
    case Kind::Filter:
        m_document.forEach(node, [&](Token /*name*/, Token value) {
            if (charge(1, node) && (selector.kind == Kind::Wildcard || holds(*selector.filter, value))) {
                out.push_back(value);
            }
            return !m_stop;
        });
        break;
    }
}

void Evaluation::byName(const QByteArray &name, Token node, std::vector<Token> &out)
{
    if (!m_document.isObject(node)) {
        return;
    }
    std::optional<Token> found;
    m_document.forEach(node, [&](Token at, Token value) {
        const auto token = m_document.token(at);
        if (!charge(1 + token.size() / 64, node)) {
            return false;
        }
        if (exactstring::means(token, name)) {
            if (found) {
                return stop(Refusal::Code::Ambiguous, value);
            }
            found = value;
        }
        return true;
    });
    if (found && !m_stop) {
        out.push_back(*found);
    }
}

std::vector<JsonIndex::Token> Evaluation::elements(Token array)
{
    std::vector<Token> result;
    m_document.forEach(array, [&](Token /*name*/, Token value) {
        result.push_back(value);
        return charge(1, array);
    });
    return result;
}

//! Section 2.3.4.2.2.
void Evaluation::slice(const Selector &selector, Token node, std::vector<Token> &out)
{
    const auto all = elements(node);
    const auto size = qint64(all.size());
    const auto step = selector.step;
    if (step == 0) {
        return;
    }
    const auto normalized = [&](qint64 i) { return i >= 0 ? i : size + i; };
    const auto start = normalized(selector.start.value_or(step > 0 ? 0 : size - 1));
    if (step > 0) {
        const auto end = std::clamp<qint64>(normalized(selector.end.value_or(size)), 0, size);
        for (auto i = std::clamp<qint64>(start, 0, size); i < end; i += step) {
            out.push_back(all[size_t(i)]);
        }
        return;
    }
    const auto end = selector.end ? std::clamp<qint64>(normalized(*selector.end), -1, size - 1) : -1;
    for (auto i = std::clamp<qint64>(start, -1, size - 1); i > end; i += step) {
        out.push_back(all[size_t(i)]);
    }
}

//! Of a query in a filter, where a node may be there several times (section 2.1.2): count() counts them all.
std::vector<JsonIndex::Token> Evaluation::nodes(const Query &query, Token current)
{
    std::vector<Token> result{query.fromCurrent ? current : 0};
    for (const auto &segment : query.segments) {
        std::vector<Token> next;
        for (const auto node : result) {
            apply(segment, node, next);
            if (m_stop) {
                return {};
            }
        }
        result = std::move(next);
    }
    return result;
}

bool Evaluation::holds(const Expression &expression, Token current)
{
    using Kind = Expression::Kind;
    if (m_stop || !charge(1, current)) {
        return false;
    }
    const auto operandHolds = [&](const Expression &operand) { return holds(operand, current); };
    switch (expression.kind) {
    case Kind::Or:
        return std::ranges::any_of(expression.operands, operandHolds);
    case Kind::And:
        return std::ranges::all_of(expression.operands, operandHolds);
    case Kind::Not:
        return !operandHolds(expression.operands[0]);
    case Kind::Query:
        return !nodes(expression.query, current).empty();
    case Kind::Match:
    case Kind::Search:
        return matches(expression, current);
    default:
        return compare(expression, current);
    }
}

bool Evaluation::compare(const Expression &expression, Token current)
{
    using Kind = Expression::Kind;
    const auto left = value(expression.operands[0], current);
    const auto right = value(expression.operands[1], current);
    switch (expression.kind) {
    case Kind::Equal:
        return areEqual(left, right);
    case Kind::NotEqual:
        return !areEqual(left, right);
    case Kind::Less:
        return isLess(left, right);
    case Kind::Greater:
        return isLess(right, left);
    case Kind::LessOrEqual:
        return isLess(left, right) || areEqual(left, right);
    default:
        return isLess(right, left) || areEqual(left, right);
    }
}

Evaluation::Value Evaluation::valueOf(Token node) const
{
    if (m_document.isContainer(node)) {
        return {.type = Value::Type::Container, .node = node};
    }
    const auto token = m_document.token(node);
    if (!token.startsWith('"')) {
        return {.type = Value::Type::Literal, .literal = QByteArray::fromRawData(token.data(), token.size())};
    }
    if (!token.contains('\\')) {
        return {.type = Value::Type::Literal, .literal = QByteArray::fromRawData(token.data(), token.size() - 1)};
    }
    return {.type = Value::Type::Literal, .literal = '"' + exactstring::unescape(token)};
}

Evaluation::Value Evaluation::value(const Expression &expression, Token current)
{
    using Kind = Expression::Kind;
    switch (expression.kind) {
    case Kind::Literal:
        return {.type = Value::Type::Literal, .literal = expression.literal};
    case Kind::Length:
        return length(value(expression.operands[0], current));
    case Kind::Count:
        return {.type = Value::Type::Literal,
                .literal = QByteArray::number(qulonglong(nodes(expression.operands[0].query, current).size()))};
    default:
        break;
    }
    // A singular query, or the function value(), which is nothing when there are several.
    const auto &query = expression.kind == Kind::Value ? expression.operands[0].query : expression.query;
    const auto found = nodes(query, current);
    return found.size() == 1 ? valueOf(found[0]) : Value();
}

bool Evaluation::areEqual(const Value &a, const Value &b)
{
    if (a.type != b.type || a.type == Value::Type::Nothing) {
        return a.type == b.type;
    }
    if (a.type == Value::Type::Literal) {
        return a.literal == b.literal
            || (isNumber(a.literal) && isNumber(b.literal) && std::is_eq(jsondecimal::compare(a.literal, b.literal)));
    }
    const auto equal = jsonequal::compare(m_document, a.node, m_document, b.node, m_work);
    return equal ? *equal : stop(equal.error(), a.node);
}

bool Evaluation::isLess(const Value &a, const Value &b)
{
    if (a.type == Value::Type::Literal && b.type == a.type)
        m_hasOrderedMixedTypes
            |= (isString(a.literal) && isNumber(b.literal)) || (isNumber(a.literal) && isString(b.literal));
    if (a.type != Value::Type::Literal || b.type != Value::Type::Literal) {
        return false;
    }
    if (isString(a.literal) && isString(b.literal)) {
        return QByteArrayView(a.literal).compare(b.literal) < 0; // of UTF-8 this is the order of the characters
    }
    return isNumber(a.literal) && isNumber(b.literal) && std::is_lt(jsondecimal::compare(a.literal, b.literal));
}

Evaluation::Value Evaluation::length(const Value &value)
{
    qsizetype result = 0;
    if (value.type == Value::Type::Container) {
        m_document.forEach(value.node, [&](Token /*name*/, Token /*value*/) {
            ++result;
            return charge(1, value.node);
        });
    } else if (value.type == Value::Type::Literal && isString(value.literal)) {
        result = utf8::characters(value.literal) - 1;
    } else {
        return {};
    }
    return {.type = Value::Type::Literal, .literal = QByteArray::number(result)};
}

bool Evaluation::matches(const Expression &expression, Token current)
{
    const auto subject = value(expression.operands[0], current);
    if (subject.type != Value::Type::Literal || !isString(subject.literal)) {
        return false;
    }
    auto pattern = expression.pattern;
    if (!pattern) {
        const auto text = value(expression.operands[1], current);
        if (text.type != Value::Type::Literal || !isString(text.literal)) {
            return false;
        }
        // The same pattern is another expression for match() and for search().
        auto &known = m_patterns[(expression.kind == Expression::Kind::Match ? "m" : "s") + text.literal];
        if (known.pattern().isEmpty()) {
            known = iregexp::compile(exactstring::shown(text.literal.sliced(1)),
                                     expression.kind == Expression::Kind::Match);
        }
        pattern = known;
    }
    if (!pattern->isValid() || !charge(10 + subject.literal.size() / 8, current)) {
        return false;
    }
    const auto match = pattern->match(exactstring::shown(QByteArrayView(subject.literal).sliced(1)));
    if (!match.isValid()) { // PCRE2 gave up
        return stop(Refusal::Code::TooExpensive, current);
    }
    return match.hasMatch();
}

} // namespace dlo::jsonpath
