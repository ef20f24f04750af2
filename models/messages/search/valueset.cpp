// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/valueset.h"

#include "base/core/typedvalue.h"
#include "messages/search/searchlexer.h"
#include "messages/search/valuelist.h"

#include <algorithm>
#include <utility>

namespace dlo {

namespace {

constexpr qsizetype previewedValues = 3;

bool needsNoQuotes(QChar c)
{
    return c.isLetterOrNumber() || c == u'-' || c == u'_' || c == u'.' || c == u'@';
}

//! Steps through the values of a list in a filter without copying them.
class ListCursor
{
public:
    ListCursor(QStringView text, ValueSet::Syntax syntax)
        : m_text(text)
        , m_isBracketed(syntax == ValueSet::Syntax::Bracketed)
    {
        const QStringView start = text.left(200);
        const QStringView inside = start.left(start.indexOf(u')'));
        m_splitsAtSpaces = !m_isBracketed || !(inside.contains(u',') || inside.contains(u'\n'));
    }

    [[nodiscard]] qsizetype offset() const { return m_at; }
    [[nodiscard]] bool isQuoted() const { return m_isQuoted; }
    [[nodiscard]] std::optional<SearchError::Code> error() const { return m_error; }

    //! The result is valid until the next call.
    std::optional<QStringView> next()
    {
        if (!skipSeparators())
            return std::nullopt;
        m_isQuoted = !needsNoQuotes(m_text[m_at]) && SearchLexer(m_text.sliced(m_at)).atQuote();
        const QStringView value = m_isQuoted ? readQuoted() : readBare();
        if (!m_error && m_at < m_text.size() && !endsValue() && !m_text[m_at].isSpace())
            m_error = SearchError::Code::BadList;
        return m_error ? std::nullopt : std::optional(value);
    }

private:
    bool skipSeparators()
    {
        if (!m_isBracketed && m_at > 0 && !m_text.sliced(m_at).startsWith(u','))
            return false;
        const auto isSeparator = [this](QChar c) {
            return c == u',' || c.isSpace() || (m_isBracketed && c == u';') || typedvalue::isInvisible(c);
        };
        const qsizetype from = m_at;
        while (m_at < m_text.size() && isSeparator(m_text[m_at]))
            ++m_at;
        if (m_at == m_text.size() || endsValue())
            return false;
        if (m_isBracketed || m_at == from || !m_text[m_at - 1].isSpace())
            return true;
        SearchLexer ahead(m_text.sliced(m_at));
        return !(ahead.takeAnd() || ahead.takeOr() || ahead.takeWord(u"not") || ahead.atJson() || ahead.fieldName());
    }

    [[nodiscard]] bool endsValue() const
    {
        const QChar c = m_text[m_at];
        if (c == u',' || c == u')' || (c.isSpace() && (m_splitsAtSpaces || c != u' ')))
            return true;
        return m_isBracketed ? c == u';' : (c == u'&' || c == u'|') && m_text.sliced(m_at + 1).startsWith(c);
    }

    QStringView readBare()
    {
        const qsizetype from = m_at;
        while (m_at < m_text.size() && m_text[m_at] != u'(' && m_text[m_at] != u'"' && !endsValue())
            ++m_at;
        return typedvalue::trimmed(m_text.sliced(from, m_at - from));
    }

    QStringView readQuoted()
    {
        const QStringView rest = m_text.sliced(m_at + 1);
        const qsizetype length = std::ranges::find_if_not(rest, needsNoQuotes) - rest.begin();
        if (length + 1 < rest.size() && rest[length] == m_text[m_at] && rest[length + 1] == u',') {
            m_at += length + 2;
            return rest.first(length);
        }
        const auto piece = SearchLexer(m_text.sliced(m_at)).value();
        if (!piece) {
            m_error = piece.error().code;
            return {};
        }
        m_at += piece->size;
        m_unescaped = piece->text;
        return m_unescaped;
    }

    QStringView m_text;
    bool m_isBracketed;
    bool m_splitsAtSpaces = true;
    bool m_isQuoted = false;
    qsizetype m_at = 0;
    QString m_unescaped;
    std::optional<SearchError::Code> m_error;
};

} // namespace

ValueSet::Pointer ValueSet::of(QStringList values)
{
    auto set = std::make_shared<ValueSet>();
    for (const QString &value : std::as_const(values)) {
        if (!set->m_text.isEmpty())
            set->m_text += u", ";
        set->m_text += std::ranges::all_of(value, needsNoQuotes) ? value : SearchLexer::inQuotes(value);
    }
    set->m_count = values.size();
    set->m_firstValues = values.mid(0, previewedValues);
    set->m_values = std::move(values);
    return set;
}

std::expected<ValueSet::Pointer, SearchError> ValueSet::scan(QStringView line, qsizetype from, Syntax syntax)
{
    using Code = SearchError::Code;
    auto set = std::make_shared<ValueSet>();
    ListCursor cursor(line.sliced(from), syntax);
    const auto fail = [&](Code code, QStringView reason = {}) {
        return std::unexpected(
            SearchError{.code = code, .offset = from + cursor.offset(), .reason = reason.toString()});
    };
    while (const auto value = cursor.next()) {
        if (!cursor.isQuoted() && isRounded(*value))
            return fail(Code::RoundedValue, *value);
        if (++set->m_count > ValueList::maxValues)
            return fail(Code::TooManyValues);
        if (set->m_count <= previewedValues)
            set->m_firstValues.append(value->toString());
    }
    if (cursor.error())
        return fail(*cursor.error());
    if (syntax == Syntax::Bracketed && from + cursor.offset() == line.size())
        return fail(Code::UnclosedBracket);
    if (set->m_count == 0)
        return fail(Code::NoValues);
    set->m_text = line.sliced(from, cursor.offset()).toString();
    set->m_syntax = syntax;
    return set;
}

QByteArray ValueSet::keyOf(QByteArrayView value)
{
    constexpr qsizetype maxAddress = 254;
    if (value.size() > 1 && value[0] == '#' && value[1] >= '0' && value[1] <= '9')
        value = value.sliced(1);
    const bool isUuid
        = value.size() == 36 && value[8] == '-' && value[13] == '-' && value[18] == '-' && value[23] == '-';
    QByteArray key = QByteArray::fromRawData(value.data(), value.size());
    if (isUuid || (value.size() <= maxAddress && value.contains('@')))
        return key.toLower();
    return key;
}

bool ValueSet::isRounded(QStringView value)
{
    const qsizetype exponent = value.size() - 4;
    const auto isNumeric = [](QChar c) { return c.isDigit() || c == u'.' || c == u','; };
    return exponent > 0 && value[exponent + 1] == u'+' && value[exponent].toUpper() == u'E'
        && std::ranges::all_of(value.first(exponent), isNumeric) && std::ranges::all_of(value.last(2), isNumeric);
}

void ValueSet::build() const
{
    QStringList written = std::exchange(m_values, {});
    if (written.isEmpty()) {
        ListCursor cursor(m_text, m_syntax);
        while (const auto value = cursor.next())
            written.append(value->toString());
    }
    m_indexes.reserve(written.size());
    for (const QString &value : std::as_const(written)) {
        const QByteArray key = QByteArrayView(keyOf(value.toUtf8())).toByteArray();
        if (!m_indexes.contains(key)) {
            m_indexes.insert(key, m_values.size());
            m_values.append(value);
        }
    }
}

const QStringList &ValueSet::values() const
{
    std::call_once(m_built, &ValueSet::build, this);
    return m_values;
}

qsizetype ValueSet::indexOf(QByteArrayView value) const
{
    std::call_once(m_built, &ValueSet::build, this);
    return m_indexes.value(keyOf(value), -1);
}

} // namespace dlo
