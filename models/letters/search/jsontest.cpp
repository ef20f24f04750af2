// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/search/jsontest.h"

#include "change/exactstring.h"
#include "change/jsondecimal.h"
#include "change/jsonequal.h"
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

JsonTest::JsonTest(Place place, Is is, QByteArrayList literals, std::optional<TextPattern> pattern)
    : m_place(std::move(place))
    , m_is(is)
    , m_literals(std::move(literals))
    , m_pattern(std::move(pattern))
{
    if ((m_is == Is::Equal || m_is == Is::Same) && m_literals.size() == 1 && isString(m_literals.front()))
        m_needed.emplace_back(m_literals.front(), Needle::Case::Exact); // the rarest first
    for (const QByteArray &name : jsonplace::namesOf(m_place))
        m_needed.emplace_back(exactstring::quoted(name), Needle::Case::Exact);
}

//! Reading a payload costs more than seeing that it cannot fit at all. With an escape in it a name or a text may be
//! written in many ways.
bool JsonTest::mayHold(QByteArrayView payload) const
{
    if (payload.isEmpty() || payload.size() > JsonIndex::maxText)
        return false;
    return std::ranges::all_of(m_needed, [payload](const Needle &needed) { return needed.isIn(payload); })
        || payload.contains('\\');
}

bool JsonTest::holds(QByteArrayView payload, bool *isIncomparable) const
{
    if (!mayHold(payload))
        return false;
    const auto document = JsonIndex::ofView(payload);
    const auto isMatch = [&](Token value) {
        return m_is == Is::None
            || (document->isContainer(value) ? m_is == Is::NotEqual : fits(document->token(value), isIncomparable));
    };
    return document && jsonplace::anyAt(*document, m_place, isMatch, isIncomparable);
}

bool JsonTest::hasPlaceIn(QByteArrayView payload) const
{
    const auto document = JsonIndex::ofView(payload);
    return document && jsonplace::anyAt(*document, m_place, [](Token) { return true; });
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
