// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/search/textpattern.h"

#include "json/jsonstring.h"

#include <QChar>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! A match gives up after about ten milliseconds instead of years.
constexpr auto matchLimit = "(*LIMIT_MATCH=1000000)"_L1;

bool isAscii(QByteArrayView bytes)
{
    return std::ranges::all_of(bytes, [](char c) { return static_cast<unsigned char>(c) < 0x80; });
}

bool isAscii(QStringView text)
{
    return std::ranges::all_of(text, [](QChar c) { return c.unicode() < 0x80; });
}

QRegularExpression expressionOf(const QString &text, TextPattern::Kind kind)
{
    if (kind == TextPattern::Kind::Contains)
        return {};
    const QString pattern = kind == TextPattern::Kind::Whole
        ? QRegularExpression::wildcardToRegularExpression(QString(text).replace(u'[', u"[[]"_s).replace(u'?', u"[?]"_s),
                                                          QRegularExpression::NonPathWildcardConversion)
        : text;
    return QRegularExpression(matchLimit + pattern,
                              QRegularExpression::CaseInsensitiveOption | QRegularExpression::UseUnicodePropertiesOption
                                  | QRegularExpression::MultilineOption);
}

} // namespace

TextPattern::TextPattern(const QString &text, Kind kind)
    : m_kind(kind)
    , m_text(text)
    , m_ascii(isAscii(QStringView(text)))
    , m_plain(std::ranges::none_of(text, [](QChar c) { return c.unicode() < 0x20 || u"\"\\/"_s.contains(c); }))
    , m_needle(text.toUtf8(), m_ascii ? Needle::Case::Ascii : Needle::Case::Exact)
    , m_expression(expressionOf(text, kind))
{
    m_expression.optimize();
}

qsizetype TextPattern::reasonOffset() const
{
    return std::clamp<qsizetype>(m_expression.patternErrorOffset() - matchLimit.size(), 0, m_text.size());
}

bool TextPattern::expressionMatches(const QString &text) const
{
    return m_expression.match(text).hasMatch();
}

bool TextPattern::matches(const QString &text) const
{
    if (m_kind == Kind::Contains)
        return m_ascii ? m_needle.isIn(QStringView(text)) : text.contains(m_text, Qt::CaseInsensitive);
    if (m_kind == Kind::Whole && !m_text.contains(u'*'))
        return text.compare(m_text, Qt::CaseInsensitive) == 0;
    return expressionMatches(text);
}

bool TextPattern::matches(QByteArrayView bytes) const
{
    if (isIn(bytes))
        return true;
    return mayBeEscapedIn(bytes) && isIn(withoutJsonEscapes(bytes));
}

//! What is between short escapes stands in the bytes as it is: only "\uXXXX" can hide a plain text, and most payloads
//! with escapes have none.
bool TextPattern::mayBeEscapedIn(QByteArrayView bytes) const
{
    static const Needle unit("\\u", Needle::Case::Exact);
    return m_kind == Kind::Contains && m_plain ? unit.isIn(bytes) : bytes.contains('\\');
}

bool TextPattern::isIn(QByteArrayView bytes) const
{
    if (m_kind != Kind::Contains)
        return expressionMatches(QString::fromUtf8(bytes));
    if (m_needle.isIn(bytes))
        return true;
    if (m_ascii)
        return false;
    // Folding case beyond ASCII needs the characters, and ASCII cannot have the text at all.
    return !isAscii(bytes) && QString::fromUtf8(bytes).contains(m_text, Qt::CaseInsensitive);
}

QByteArray withoutJsonEscapes(QByteArrayView bytes)
{
    return jsonstring::resolveEscapes(bytes, jsonstring::LoneSurrogate::Replace);
}

} // namespace dlo
