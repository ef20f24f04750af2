// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/jsonpath/reader.h"

#include "base/json/jsonstring.h"

namespace dlo::jsonpath {

namespace {

bool isDigit(char c)
{
    return c >= '0' && c <= '9';
}

bool isBlank(char c)
{
    return c == ' ' || c == '\t' || c == '\n' || c == '\r';
}

bool beginsName(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || static_cast<unsigned char>(c) >= 0x80;
}

} // namespace

bool Reader::fail(ChangeError::Code code, qsizetype at, const QString &detail)
{
    if (!m_error) {
        m_error = ChangeError{.code = code,
                              .part = ChangeError::Part::Place,
                              .offset = QString::fromUtf8(m_text.first(at)).size(),
                              .detail = detail};
    }
    return false;
}

bool Reader::take(QByteArrayView word)
{
    if (!m_text.sliced(m_at).startsWith(word)) {
        return false;
    }
    m_at += word.size();
    return true;
}

bool Reader::need(QByteArrayView word)
{
    return take(word) || fail();
}

void Reader::skipBlank()
{
    while (!atEnd() && isBlank(m_text[m_at])) {
        ++m_at;
    }
}

std::optional<QByteArray> Reader::string()
{
    const auto from = m_at;
    const char quote = m_text[m_at++];
    QByteArray result;
    while (!atEnd()) {
        const char c = m_text[m_at];
        if (c == quote) {
            ++m_at;
            return result;
        }
        if (c == '\\') {
            if (!escape(result, quote)) {
                return std::nullopt;
            }
        } else if (static_cast<unsigned char>(c) < 0x20) {
            fail();
            return std::nullopt;
        } else {
            result += c;
            ++m_at;
        }
    }
    fail(ChangeError::Code::BadPath, from);
    return std::nullopt;
}

//! As in JSON, except that only the enclosing quote is escaped and a lone surrogate is a fault (section 2.3.1.1).
bool Reader::escape(QByteArray &out, char quote)
{
    if (peek(1) == quote) {
        out += quote;
        m_at += 2;
        return true;
    }
    const auto found = jsonstring::readEscape(m_text.sliced(m_at));
    if (found.size == 0 || found.isLoneSurrogate() || peek(1) == '"') {
        return fail();
    }
    out += jsonstring::resolveEscapes(m_text.sliced(m_at, found.size), jsonstring::LoneSurrogate::Keep);
    m_at += found.size;
    return true;
}

std::optional<QByteArray> Reader::shorthand()
{
    const auto from = m_at;
    if (!beginsName(peek())) {
        fail();
        return std::nullopt;
    }
    while (beginsName(peek()) || isDigit(peek())) {
        ++m_at;
    }
    return m_text.sliced(from, m_at - from).toByteArray();
}

qsizetype Reader::digits()
{
    const auto from = m_at;
    while (isDigit(peek())) {
        ++m_at;
    }
    return m_at - from;
}

std::optional<qint64> Reader::integer()
{
    constexpr qint64 most = 9'007'199'254'740'991; // section 2.1: what I-JSON holds exactly
    const auto from = m_at;
    const bool negative = take("-");
    const bool zero = peek() == '0';
    const auto count = digits();
    if (count == 0 || (zero && (count > 1 || negative))) {
        fail(ChangeError::Code::BadPath, from);
        return std::nullopt;
    }
    const auto value = m_text.sliced(from, m_at - from).toLongLong();
    if (count > 16 || value > most || value < -most) {
        fail(ChangeError::Code::NumberOutOfRange, from);
        return std::nullopt;
    }
    return value;
}

std::optional<QByteArray> Reader::number()
{
    const auto from = m_at;
    take("-");
    const bool zero = peek() == '0';
    const auto count = digits();
    bool fine = count > 0 && !(zero && count > 1);
    if (fine && take(".")) {
        fine = digits() > 0;
    }
    if (fine && (take("e") || take("E"))) {
        if (!take("+")) {
            take("-");
        }
        fine = digits() > 0;
    }
    if (!fine) {
        fail();
        return std::nullopt;
    }
    return m_text.sliced(from, m_at - from).toByteArray();
}

QByteArrayView Reader::word() const
{
    auto end = m_at;
    while (end < m_text.size()
           && ((m_text[end] >= 'a' && m_text[end] <= 'z') || m_text[end] == '_' || isDigit(m_text[end]))) {
        ++end;
    }
    return m_text.sliced(m_at, end - m_at);
}

} // namespace dlo::jsonpath
