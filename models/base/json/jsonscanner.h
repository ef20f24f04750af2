// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/json/jsonstring.h"
#include "base/json/jsontext.h"
#include "base/json/utf8.h"

#include <string>

namespace dlo {

//! What JsonScanner found. Offsets are bytes; -1: there is no such place.
struct JsonScan
{
    std::expected<void, JsonError> result = {}; //!< the error has no line and column
    qsizetype stoppedAt = -1; //!< the first byte that the grammar rejects; JsonError::offset is the one to show
    qsizetype loneSurrogate = -1; //!< first escape of half a surrogate pair
    qsizetype nulCharacter = -1; //!< first \\u0000
};

/*! The strict scanner (RFC 8259, UTF-8): walks the text once and calls sink(JsonTokenKind, offset, size) for each
   token. Numbers of any size are accepted, because none is converted. No recursion; one byte of memory for each level
   of nesting. jsonpieces.h is its tolerant counterpart for text that is being edited. */
template <typename Sink>
class JsonScanner
{
public:
    JsonScanner(QByteArrayView text, Sink &sink, int maxDepth = jsontext::maxDepth)
        : m_begin(text.isNull() ? "" : text.data())
        , m_end(m_begin + text.size())
        , m_maxDepth(size_t(maxDepth))
        , m_sink(sink)
    { }

    [[nodiscard, gnu::flatten]] JsonScan run()
    {
        const char *at = skipWhite(m_begin);
        if (at == m_end)
            at = fail(Code::Empty, at);
        else if (QByteArrayView(m_begin, m_end).startsWith("\xef\xbb\xbf"))
            at = fail(Code::ByteOrderMark, at);
        while (at)
            at = peek(at) == '{' || peek(at) == '[' ? open(at) : afterValue(scalar(at));
        return m_scan;
    }

private:
    using Kind = JsonTokenKind;
    using Code = JsonError::Code;

    static bool isDigit(char c) { return c >= '0' && c <= '9'; }
    static bool isLetter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || c == '$'; }
    static bool continuesWord(char c) { return isLetter(c) || isDigit(c) || c == '-' || c == '.' || c == '+'; }
    [[nodiscard]] char peek(const char *at) const { return at == m_end ? '\0' : *at; }

    [[nodiscard]] const char *skipWhite(const char *at) const
    {
        while (at != m_end && uchar(*at) <= ' ' && (*at == ' ' || *at == '\n' || *at == '\t' || *at == '\r'))
            ++at;
        return at;
    }

    // Each of the following returns where to continue, or null when the scan is over.

    const char *fail(Code code, const char *at, const char *shown = nullptr)
    {
        shown = shown ? shown : at;
        if (shown != m_end && utf8::sequenceLength(shown, m_end) == 0)
            code = Code::InvalidUtf8;
        m_scan.result = std::unexpected(JsonError{.code = code, .offset = shown - m_begin});
        m_scan.stoppedAt = at - m_begin;
        return nullptr;
    }

    const char *failAtToken(Code code, const char *at) { return fail(at == m_end ? Code::UnexpectedEnd : code, at); }

    Q_ALWAYS_INLINE const char *token(Kind kind, const char *at, const char *end)
    {
        m_sink(kind, at - m_begin, end - at);
        return skipWhite(end);
    }

    const char *open(const char *at)
    {
        if (m_closers.size() >= m_maxDepth)
            return fail(Code::TooDeep, at);
        const bool isObject = *at == '{';
        m_closers.push_back(isObject ? '}' : ']');
        at = token(isObject ? Kind::OpenObject : Kind::OpenArray, at, at + 1);
        if (peek(at) == m_closers.back())
            return afterValue(at);
        return isObject ? key(at) : at;
    }

    //! Reads closing brackets, the comma and the key, up to the next value.
    const char *afterValue(const char *at)
    {
        if (!at)
            return nullptr;
        while (!m_closers.empty() && peek(at) == m_closers.back()) {
            m_closers.pop_back();
            at = token(*at == '}' ? Kind::CloseObject : Kind::CloseArray, at, at + 1);
        }
        if (m_closers.empty())
            return at == m_end ? nullptr : fail(Code::TrailingText, at);
        if (const char c = peek(at); c != ',') {
            if (c == '}' || c == ']')
                return fail(Code::WrongBracket, at);
            const bool beginsValue = c == '"' || c == '{' || c == '[' || c == '-' || isDigit(c) || isLetter(c);
            return failAtToken(beginsValue ? Code::MissingComma : Code::UnexpectedCharacter, at);
        }
        const char *const next = token(Kind::Comma, at, at + 1);
        if (peek(next) == m_closers.back())
            return fail(Code::TrailingComma, next, at);
        return m_closers.back() == '}' ? key(next) : next;
    }

    const char *key(const char *at)
    {
        switch (peek(at)) {
        case '"':
            at = string(at);
            if (!at)
                return nullptr;
            return peek(at) == ':' ? token(Kind::Colon, at, at + 1) : failAtToken(Code::MissingColon, at);
        case ']':
            return fail(Code::WrongBracket, at);
        case ',':
            return fail(Code::MissingValue, at);
        default:
            return failAtToken(peek(at) == '/' ? Code::UnexpectedCharacter : Code::KeyNotString, at);
        }
    }

    const char *scalar(const char *at)
    {
        const char c = peek(at);
        if (c == '"')
            return string(at);
        if (isDigit(c) || c == '-')
            return number(at);
        if (isLetter(c))
            return literal(at);
        if (!m_closers.empty() && (c == ',' || c == m_closers.back()))
            return fail(Code::MissingValue, at);
        if (c == '}' || c == ']')
            return fail(Code::WrongBracket, at);
        return failAtToken(c == '+' || c == '.' ? Code::BadNumber : Code::UnexpectedCharacter, at);
    }

    const char *literal(const char *at)
    {
        const QByteArrayView word = *at == 't' ? "true" : *at == 'f' ? "false" : "null";
        if (!QByteArrayView(at, m_end).startsWith(word))
            return fail(Code::BadLiteral, at);
        const char *const end = at + word.size();
        return continuesWord(peek(end)) ? fail(Code::BadLiteral, end, at) : token(Kind::Literal, at, end);
    }

    const char *number(const char *begin)
    {
        const char *at = begin;
        const auto take = [&](char one, char other) {
            const bool found = peek(at) == one || peek(at) == other;
            at += found ? 1 : 0;
            return found;
        };
        const auto digits = [&] {
            const char *const first = at;
            while (isDigit(peek(at)))
                ++at;
            return at != first;
        };
        take('-', '-');
        bool valid = take('0', '0') || digits();
        if (valid && take('.', '.'))
            valid = digits();
        if (valid && take('e', 'E')) {
            take('+', '-');
            valid = digits();
        }
        return valid && !continuesWord(peek(at)) ? token(Kind::Number, begin, at) : fail(Code::BadNumber, at);
    }

    const char *string(const char *begin)
    {
        for (const char *at = begin + 1; at;) {
            at = jsonstring::skipPlain<jsonstring::PlainBytes::Ascii>(at, m_end);
            if (peek(at) == '"')
                return token(Kind::String, begin, at + 1);
            // A line break in a string is nearly always a forgotten quote: point at where the string begins.
            if (at == m_end || *at == '\n' || *at == '\r')
                return fail(Code::UnclosedString, at, begin);
            at = *at == '\\' ? escape(at) : characters(at);
        }
        return nullptr;
    }

    const char *characters(const char *at)
    {
        do { // other scripts have long runs of these
            const int length = utf8::sequenceLength(at, m_end);
            if (length <= 1)
                return fail(length == 0 ? Code::InvalidUtf8 : Code::ControlInString, at);
            at += length;
        } while (uchar(peek(at)) >= 0x80);
        return at;
    }

    const char *escape(const char *at)
    {
        const auto found = jsonstring::readEscape(QByteArrayView(at, m_end));
        if (found.size == 0)
            return fail(Code::BadEscape, at);
        if (found.code == 0 && m_scan.nulCharacter < 0)
            m_scan.nulCharacter = at - m_begin;
        if (found.isLoneSurrogate() && m_scan.loneSurrogate < 0)
            m_scan.loneSurrogate = at - m_begin;
        return at + found.size;
    }

    const char *const m_begin;
    const char *const m_end;
    const size_t m_maxDepth;
    Sink &m_sink;
    std::string m_closers; //!< the brackets that close the open containers, outermost first
    JsonScan m_scan;
};

} // namespace dlo
