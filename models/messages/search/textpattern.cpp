// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/textpattern.h"

#include "base/core/byteblock.h"
#include "base/core/typedvalue.h"
#include "base/json/jsonstring.h"

#include <QChar>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! A match gives up after about ten milliseconds instead of years.
constexpr auto matchLimit = "(*LIMIT_MATCH=1000000)"_L1;

bool isAscii(QByteArrayView bytes)
{
    uchar bits = 0;
    for (const char c : bytes) // without a way out, so that the compiler takes many at once
        bits |= uchar(c);
    return bits < 0x80;
}

bool isAscii(QStringView text)
{
    char16_t bits = 0;
    for (const QChar c : text)
        bits |= c.unicode();
    return bits < 0x80;
}

//! What may keep a text from standing in bytes as it was typed.
struct Disguises
{
    bool unicodeEscape = false;
    bool invisible = false;
};

//! Runs for every payload that does not match, so both are looked for in one pass.
Disguises disguisesIn(QByteArrayView bytes)
{
    Disguises found;
    const auto marks = [data = bytes.data()](qsizetype at) {
        const byteblock::Bytes lead = byteblock::at(data + at);
        return ((lead == '\\') & (byteblock::at(data + at + 1) == 'u')) | ((lead | 0x20) == 0xE2) | (lead == 0xEF);
    };
    const auto low = [bytes](qsizetype at) { return at < bytes.size() ? uchar(bytes[at]) & 0x3FU : 0U; };
    const auto findsBoth = [&](qsizetype at) {
        const auto lead = uchar(bytes[at]);
        if (lead == '\\')
            found.unicodeEscape |= bytes[at + 1] == 'u';
        else if (lead == 0xC2)
            found.invisible |= typedvalue::isInvisible(QChar(char16_t(0x80U | low(at + 1))));
        else if (lead == 0xE2 || lead == 0xEF)
            found.invisible
                |= typedvalue::isInvisible(QChar(char16_t((lead & 0xFU) << 12U | low(at + 1) << 6U | low(at + 2))));
        return found.unicodeEscape && found.invisible;
    };
    std::ignore = byteblock::anyPlace(bytes.size() - 1, marks, findsBoth);
    return found;
}

QRegularExpression expressionOf(const QString &text, TextPattern::Kind kind)
{
    if (kind == TextPattern::Kind::Contains)
        return {};
    if (kind == TextPattern::Kind::Exact)
        return QRegularExpression(QRegularExpression::anchoredPattern(QRegularExpression::escape(text)));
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
    if (m_ascii || kind == Kind::Expression || kind == Kind::Exact)
        return;
    if (const QString plain = plainForm(text); plain != text && !plain.isEmpty())
        m_plainForm = std::make_shared<const TextPattern>(plain, kind);
}

QString TextPattern::plainForm(const QString &text)
{
    QString plain = text;
    plain.removeIf([](QChar c) { return c.unicode() >= 0x80 && typedvalue::isInvisible(c); });
    for (const QChar c : QStringView(u"“”„"))
        plain.replace(c, u'"');
    for (const QChar c : QStringView(u"‘’‚"))
        plain.replace(c, u'\'');
    plain.replace(QChar::Nbsp, u' ').replace(u'\u202F', u' ');
    return plain.normalized(QString::NormalizationForm_C);
}

qsizetype TextPattern::reasonOffset() const
{
    return std::clamp<qsizetype>(m_expression.patternErrorOffset() - matchLimit.size(), 0, m_text.size());
}

QStringView TextPattern::firstIn(QStringView text) const
{
    if (m_kind != Kind::Contains)
        return m_expression.matchView(text).capturedView();
    const qsizetype at = text.indexOf(m_text, 0, Qt::CaseInsensitive);
    if (at >= 0)
        return text.mid(at, m_text.size());
    return m_plainForm ? m_plainForm->firstIn(text) : QStringView();
}

bool TextPattern::isIn(const QString &text) const
{
    if (m_kind == Kind::Contains)
        return m_ascii ? m_needle.isIn(QStringView(text)) : text.contains(m_text, Qt::CaseInsensitive);
    if (m_kind == Kind::Whole && !m_text.contains(u'*'))
        return text.compare(m_text, Qt::CaseInsensitive) == 0;
    return m_expression.match(text).hasMatch();
}

//! The second try, for a text with invisible characters or combining marks. A name that differs from another by an
//! invisible character is another name.
bool TextPattern::isInCleaned(QStringView text) const
{
    if (m_kind == Kind::Expression || (m_ascii && (m_kind == Kind::Whole || text.size() <= m_text.size())))
        return false;
    const auto mayHide = [this](QChar c) {
        return c.unicode() >= 0x80 && ((!m_ascii && c.unicode() >= 0x300) || typedvalue::isInvisible(c));
    };
    if (isAscii(text) || std::ranges::none_of(text, mayHide))
        return false;
    QString cleaned = text.toString();
    if (m_kind == Kind::Contains)
        cleaned.removeIf([](QChar c) { return c.unicode() >= 0x80 && typedvalue::isInvisible(c); });
    if (!m_ascii)
        cleaned = cleaned.normalized(QString::NormalizationForm_C);
    return cleaned != text && isIn(cleaned);
}

bool TextPattern::matches(const QString &text) const
{
    if (m_kind == Kind::Exact)
        return text == m_text;
    return isIn(text) || isInCleaned(text) || (m_plainForm && m_plainForm->matches(text));
}

bool TextPattern::matches(QByteArrayView bytes) const
{
    if (isIn(bytes) || (m_plainForm && m_plainForm->matches(bytes)))
        return true;
    if (m_kind != Kind::Contains)
        return bytes.contains('\\') && isIn(QByteArrayView(withoutJsonEscapes(bytes)));
    const Disguises disguises = disguisesIn(bytes);
    if (m_ascii && disguises.invisible && isInCleaned(QString::fromUtf8(bytes)))
        return true;
    // What is between short escapes stands in the bytes as it is: only "\uXXXX" can hide a plain text, and most
    // payloads with escapes have none.
    if (!(m_plain ? disguises.unicodeEscape : bytes.contains('\\')))
        return false;
    const QByteArray meant = withoutJsonEscapes(bytes);
    return isIn(QByteArrayView(meant))
        || (m_ascii && disguisesIn(meant).invisible && isInCleaned(QString::fromUtf8(meant)));
}

bool TextPattern::isIn(QByteArrayView bytes) const
{
    if (m_kind != Kind::Contains)
        return m_expression.match(QString::fromUtf8(bytes)).hasMatch();
    if (m_needle.isIn(bytes))
        return true;
    // Folding case beyond ASCII needs the characters, and ASCII cannot have the text at all.
    if (m_ascii || isAscii(bytes))
        return false;
    const QString text = QString::fromUtf8(bytes);
    return isIn(text) || isInCleaned(text);
}

QByteArray withoutJsonEscapes(QByteArrayView bytes)
{
    return jsonstring::resolveEscapes(bytes, jsonstring::LoneSurrogate::Replace);
}

} // namespace dlo
