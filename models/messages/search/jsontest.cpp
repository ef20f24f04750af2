// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/jsontest.h"

#include "payload/fields/embeddedvalues.h"
#include "payload/fields/exactstring.h"
#include "payload/fields/jsondecimal.h"
#include "payload/fields/jsonequal.h"
#include "base/json/jsonindex.h"

#include <algorithm>
#include <compare>
#include <utility>

namespace dlo {

namespace {

using Token = JsonIndex::Token;

bool isString(QByteArrayView token)
{
    return token.startsWith('"');
}

bool isNumber(QByteArrayView token)
{
    return !token.isEmpty() && (token.front() == '-' || (token.front() >= '0' && token.front() <= '9'));
}

bool haveOneType(QByteArrayView a, QByteArrayView b)
{
    return isString(a) == isString(b) && isNumber(a) == isNumber(b);
}

std::strong_ordering ordered(QByteArrayView a, QByteArrayView b)
{
    if (isNumber(a))
        return jsondecimal::compare(a, b);
    return exactstring::unescape(a).compare(exactstring::unescape(b)) <=> 0;
}

} // namespace

JsonTest::JsonTest(FieldPath place, Is is, QByteArrayList literals, std::optional<TextPattern> pattern)
    : m_place(std::move(place))
    , m_is(is)
    , m_literals(std::move(literals))
    , m_pattern(std::move(pattern))
{
    if ((m_is == Is::Equal || m_is == Is::Same) && m_literals.size() == 1 && isString(m_literals.front()))
        m_needed.emplace(m_literals.front(), Needle::Case::Exact);
}

bool JsonTest::holds(FieldReader &message, bool *isIncomparable) const
{
    // Indexing a payload costs more than seeing that it lacks the value.
    const bool isAbsent
        = m_needed && message.isPlain() && !m_needed->isIn(message.text()) && !message.text().contains('\\');
    const FieldReader::Found found = isAbsent ? FieldReader::Found() : message.find(m_place);
    *isIncomparable = !found.isComplete;
    bool isMatch = false;
    const auto test = [&](const JsonIndex &json, Token value) {
        isMatch = isMatch || m_is == Is::None
            || (json.isContainer(value) ? m_is == Is::NotEqual : fits(json.token(value), isIncomparable));
    };
    for (const Token value : found.values)
        test(*found.json, value);
    if (!isMatch && !visitEmbeddedValues(message, m_place, !found.values.empty(), test))
        *isIncomparable = true;
    return isMatch;
}

bool JsonTest::fits(QByteArrayView token, bool *isIncomparable) const
{
    if (m_is == Is::Like) {
        if (!isString(token) || !m_pattern)
            return false;
        const auto matches = [this](const QByteArray &text) { return m_pattern->matches(exactstring::shown(text)); };
        if (matches(exactstring::unescape(token)))
            return true;
        const EmbeddedDocuments documents = EmbeddedDocuments::in(token.toByteArray());
        if (isIncomparable && !documents.isComplete)
            *isIncomparable = true;
        return std::ranges::any_of(documents.texts, matches);
    }
    const auto equals = [token](const QByteArray &literal) {
        return haveOneType(token, literal) && jsonequal::scalarsAreEqual(token, literal);
    };
    if (m_is == Is::Equal || m_is == Is::NotEqual)
        return std::ranges::any_of(m_literals, equals) == (m_is == Is::Equal);
    const bool hasType = haveOneType(token, m_literals.front());
    if (m_is == Is::Same || m_is == Is::NotSame)
        return hasType && equals(m_literals.front()) == (m_is == Is::Same);
    if (!isString(token) && !isNumber(token))
        return false;
    if (!hasType) {
        if (isIncomparable)
            *isIncomparable = true;
        return false;
    }
    const auto order = ordered(token, m_literals.front());
    switch (m_is) {
    case Is::Less:
        return std::is_lt(order);
    case Is::LessOrEqual:
        return std::is_lteq(order);
    case Is::Greater:
        return std::is_gt(order);
    default:
        return std::is_gteq(order);
    }
}

} // namespace dlo
