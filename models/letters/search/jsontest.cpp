// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/search/jsontest.h"

#include "content/exactstring.h"
#include "content/jsondecimal.h"
#include "content/jsonequal.h"
#include "json/jsonindex.h"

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
    if (m_needed && message.isPlain() && !m_needed->isIn(message.text()) && !message.text().contains('\\'))
        return false;
    const FieldReader::Found found = message.find(m_place);
    *isIncomparable = !found.isComplete;
    return std::ranges::any_of(found.values, [&](Token value) {
        return m_is == Is::None
            || (found.json->isContainer(value) ? m_is == Is::NotEqual : fits(found.json->token(value), isIncomparable));
    });
}

bool JsonTest::fits(QByteArrayView token, bool *isIncomparable) const
{
    if (m_is == Is::Like)
        return isString(token) && m_pattern && m_pattern->matches(exactstring::shown(exactstring::unescape(token)));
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
        return order < 0;
    case Is::LessOrEqual:
        return order <= 0;
    case Is::Greater:
        return order > 0;
    default:
        return order >= 0;
    }
}

} // namespace dlo
