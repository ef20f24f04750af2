// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/json/jsonmend.h"

#include "base/json/jsonstring.h"
#include "base/json/jsontext.h"
#include "base/json/jsonwrite.h"
#include "base/json/utf8.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <map>
#include <string>

namespace dlo::jsonmend {

namespace {

using Verdict = Inspection::Verdict;

//! The number in the \a digits hexadecimal digits that follow a backslash and a letter.
std::optional<char32_t> hexEscapeValue(QByteArrayView escape, int digits)
{
    const QByteArrayView hex = escape.mid(2, digits);
    if (hex.size() != digits || !std::ranges::all_of(hex, [](char c) { return std::isxdigit(uchar(c)) != 0; }))
        return std::nullopt;
    return hex.toUInt(nullptr, 16);
}

/*! Reads JSON with defects in one pass, and writes it without one of them. No repair changes how another defect is
   read, so their order does not matter. The reading functions return false where the text cannot be mended. */
class DefectScanner
{
public:
    DefectScanner(QByteArrayView text, std::optional<JsonDefect> toMend)
        : m_text(text)
        , m_end(text.size())
        , m_toMend(toMend)
    { }

    Inspection run()
    {
        skipMarksAndPadding();
        const bool beginsLikeJson = skipGap() && QByteArrayView("{[").contains(peek(peek() == '"' ? 1 : 0));
        if (!beginsLikeJson)
            return {.verdict = Verdict::OtherFormat};
        const bool isComplete = document();
        Inspection result{.verdict = Verdict::Broken, .offset = isComplete ? m_text.size() : m_at};
        for (const auto &[defect, offset] : m_firstOffsets) {
            result.defects.push_back(defect);
            result.offset = std::min(result.offset, offset);
        }
        std::ranges::sort(result.defects, {}, [this](JsonDefect defect) { return m_firstOffsets.at(defect); });
        if (!isComplete && m_at == m_end) {
            result.verdict = Verdict::Truncated;
            result.offset = m_text.size();
        } else if (isComplete && (m_isPython || !m_firstOffsets.contains(JsonDefect::PythonLiteral))) {
            result.verdict = Verdict::Mendable; // outside Python, \x64 may as well be part of a Windows path
        }
        return result;
    }

    QByteArray takeMended() { return std::move(m_mended.append(m_text.sliced(m_copied))); }

private:
    struct OpenString
    {
        char quote = '"';
        bool hasUnicodePrefix = false;
        bool hasStrayBackslash = false;
        bool hasControl = false;
        bool hasShortEscape = false;
    };

    [[nodiscard]] char peek(qsizetype ahead = 0) const { return m_at + ahead < m_end ? m_text[m_at + ahead] : '\0'; }
    [[nodiscard]] QByteArrayView rest() const { return m_text.sliced(m_at, m_end - m_at); }

    void replaceAt(qsizetype offset, JsonDefect defect, qsizetype size, QByteArrayView with = {})
    {
        m_firstOffsets.try_emplace(defect, offset);
        if (defect != m_toMend)
            return;
        m_mended.append(m_text.sliced(m_copied, offset - m_copied)).append(with);
        m_copied = offset + size;
    }

    void replace(JsonDefect defect, qsizetype size, QByteArrayView with = {})
    {
        replaceAt(m_at, defect, size, with);
        m_at += size;
    }

    bool endsEarly()
    {
        m_at = m_end;
        return false;
    }

    static bool isWhite(char c) { return c == ' ' || c == '\n' || c == '\r' || c == '\t'; }

    void skipMarksAndPadding()
    {
        while (rest().startsWith("\xef\xbb\xbf"))
            replace(JsonDefect::ByteOrderMark, 3);
        while (m_end > m_at && (m_text[m_end - 1] == '\0' || isWhite(m_text[m_end - 1])))
            --m_end;
        for (qsizetype at = m_end; at < m_text.size(); ++at) {
            if (m_text[at] == '\0')
                replaceAt(at, JsonDefect::Padding, 1);
        }
    }

    bool skipGap()
    {
        for (;;) {
            while (isWhite(peek()))
                ++m_at;
            const QByteArrayView text = rest();
            if (text.startsWith("//")) {
                replace(JsonDefect::Comment, std::ranges::find_first_of(text, QByteArrayView("\r\n")) - text.begin());
            } else if (text.startsWith("/*")) {
                const qsizetype close = text.indexOf("*/", 2);
                if (close < 0)
                    return endsEarly();
                replace(JsonDefect::Comment, close + 2);
            } else {
                return text != "/" || m_closers.empty() || endsEarly();
            }
        }
    }

    bool document()
    {
        do {
            if (m_closers.ends_with('}') && !name())
                return false;
            if (peek() == '{' || peek() == '[') {
                if (std::ssize(m_closers) == jsontext::maxDepth)
                    return false;
                m_closers.push_back(m_text[m_at++] == '{' ? '}' : ']');
                if (!skipGap() || (peek() == m_closers.back() && !afterValue()))
                    return false;
            } else if (!(isAtString() ? string() : literal()) || !afterValue()) {
                return false;
            }
        } while (!m_closers.empty());
        return m_at == m_end;
    }

    //! Closing brackets and commas, up to the next member or element.
    bool afterValue()
    {
        while (skipGap()) {
            if (m_closers.empty())
                return true;
            if (peek() == ',') {
                const qsizetype comma = m_at++;
                if (!skipGap())
                    return false;
                if (peek() != m_closers.back())
                    return true;
                replaceAt(comma, JsonDefect::TrailingComma, 1);
            }
            if (peek() != m_closers.back())
                return false;
            m_closers.pop_back();
            ++m_at;
        }
        return false;
    }

    [[nodiscard]] QByteArrayView word(QByteArrayView signs) const
    {
        qsizetype size = 0;
        while ((uchar(peek(size)) < 0x80 && std::isalnum(uchar(peek(size))) != 0) || signs.contains(peek(size)))
            ++size;
        return rest().first(size);
    }

    static QByteArrayView fromPython(QByteArrayView word)
    {
        return word == "True" ? "true" : word == "False" ? "false" : word == "None" ? "null" : "";
    }

    bool name()
    {
        if (!isAtString()) {
            const QByteArrayView bare = word("_$");
            if (bare.isEmpty() || !fromPython(bare).isEmpty()) // "None" or "null"?
                return false;
            replace(JsonDefect::UnquotedName, bare.size(), QByteArray('"' + bare.toByteArray() + '"'));
        } else if (!string()) {
            return false;
        }
        if (!skipGap() || peek() != ':')
            return false;
        ++m_at;
        return skipGap();
    }

    bool literal()
    {
        static constexpr auto nonFinite = std::to_array<QByteArrayView>({"NaN", "nan", "Infinity", "Inf", "inf"});
        const QByteArrayView text = word("_$+-.");
        if (text.size() == rest().size())
            return endsEarly();
        if (text == "undefined" || std::ranges::contains(nonFinite, text.mid(peek() == '-' || peek() == '+' ? 1 : 0))) {
            replace(JsonDefect::NonFiniteNumber, text.size(), "null");
        } else if (const QByteArrayView json = fromPython(text); !json.isEmpty()) {
            m_isPython = true;
            replace(JsonDefect::PythonLiteral, text.size(), json);
        } else if (jsontext::validate(text)) {
            m_at += text.size();
        } else {
            return false;
        }
        return true;
    }

    [[nodiscard]] bool isAtString() const
    {
        const char quote = peek(peek() == 'u' ? 1 : 0);
        return quote == '"' || quote == '\'';
    }

    void quote()
    {
        if (peek() == '"')
            ++m_at;
        else
            replace(JsonDefect::PythonLiteral, 1, "\"");
    }

    bool string()
    {
        const qsizetype begin = m_at;
        m_isPython = m_isPython || peek() != '"';
        OpenString open{.hasUnicodePrefix = peek() == 'u'};
        if (open.hasUnicodePrefix)
            replace(JsonDefect::PythonLiteral, 1);
        open.quote = peek();
        quote();
        while (m_at < m_end && peek() != open.quote) {
            if (!(peek() == '\\' ? escape(open) : character(open)))
                return false;
        }
        if (m_at == m_end) {
            if (open.hasControl && m_closers.starts_with(m_text[m_end - 1])) // only the quote is missing
                m_at = begin;
            return false;
        }
        if (open.hasStrayBackslash && (open.hasShortEscape || open.hasControl)) // is there a tab in C:\data\temp?
            return false;
        quote();
        return true;
    }

    bool character(OpenString &open)
    {
        const QByteArrayView text = rest();
        if (peek() == '"') {
            replace(JsonDefect::PythonLiteral, 1, "\\\"");
        } else if (uchar(peek()) < ' ') {
            QByteArray escaped;
            jsonwrite::appendEscaped(escaped, text.first(1), jsonwrite::ShortEscapes::All);
            replace(JsonDefect::ControlCharacter, 1, escaped);
            open.hasControl = true;
        } else if (const int length = utf8::sequenceLength(text.begin(), text.end()); length > 0) {
            m_at += length;
        } else {
            const bool isCut = text.size() < 4 && uchar(text.back()) >= 0x80;
            return isCut && endsEarly();
        }
        return true;
    }

    bool escape(OpenString &open)
    {
        const char letter = peek(1);
        if (const int size = jsonstring::readEscape(rest()).size; size > 0) {
            open.hasShortEscape = open.hasShortEscape || QByteArrayView("bfnrt\\").contains(letter);
            m_at += size;
        } else if (letter == '\'') {
            replace(open.quote == '\'' ? JsonDefect::PythonLiteral : JsonDefect::BadEscape, 2, "'");
        } else if (rest().size() < qsizetype(sizeof "\\U0010ffff") && !rest().contains(open.quote)) {
            return endsEarly();
        } else if (QByteArrayView("xuU").contains(letter) && hexEscapeValue(rest(), 2)) {
            return pythonEscape(open);
        } else if (open.quote == '\'' && QByteArrayView("avN01234567").contains(letter)) {
            return false; // escapes in Python source, which repr() never writes
        } else {
            replace(JsonDefect::BadEscape, 1, "\\\\");
            open.hasStrayBackslash = true;
        }
        return true;
    }

    bool pythonEscape(const OpenString &open)
    {
        const int digits = peek(1) == 'x' ? 2 : 8;
        const auto code = hexEscapeValue(rest(), digits);
        if (!code || *code > QChar::LastValidCodePoint)
            return false;
        // Python 2 prints the bytes of UTF-8 in this way, and Python 3 two characters.
        const QByteArrayView next = rest().sliced(2 + digits);
        if (!open.hasUnicodePrefix && digits == 2 && *code >= 0xc2 && next.startsWith("\\x")
            && (hexEscapeValue(next, 2).value_or(0) & 0xc0U) == 0x80)
            return false;
        replace(JsonDefect::PythonLiteral, 2 + digits, jsonwrite::unicodeEscapes(QChar::fromUcs4(*code)));
        return true;
    }

    QByteArrayView m_text;
    qsizetype m_at = 0;
    qsizetype m_end; //!< before trailing white space and padding
    std::optional<JsonDefect> m_toMend;
    std::string m_closers;
    std::map<JsonDefect, qsizetype> m_firstOffsets;
    bool m_isPython = false;
    QByteArray m_mended;
    qsizetype m_copied = 0;
};

} // namespace

Inspection inspect(QByteArrayView text)
{
    return jsontext::validate(text) ? Inspection() : DefectScanner(text, std::nullopt).run();
}

std::optional<QByteArray> mend(QByteArrayView text, JsonDefect defect)
{
    DefectScanner scanner(text, defect);
    const Inspection found = scanner.run();
    if (found.verdict != Verdict::Mendable || !std::ranges::contains(found.defects, defect))
        return std::nullopt;
    return scanner.takeMended();
}

} // namespace dlo::jsonmend
