// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/document/editabletext.h"

#include "payload/document/tokenmerge.h"
#include "base/json/utf8.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! What QTextDocument takes for a mark of its own, or turns into a line break.
bool breaksInEditor(char16_t unit)
{
    return unit == 0x2028 || unit == 0x2029 || (unit >= 0xfdd0 && unit <= 0xfdef) || unit == 0xfffc || unit >= 0xfffe;
}

QString withEscapes(const QString &text)
{
    QString result;
    qsizetype from = 0;
    const char16_t *units = QStringView(text).utf16();
    for (qsizetype i = 0, size = text.size(); i < size; ++i) {
        if (const auto unit = units[i]; unit >= 0x80 && breaksInEditor(unit)) {
            result += QStringView(text).sliced(from, i - from);
            result += u"\\u%1"_s.arg(int(unit), 4, 16, '0'_L1);
            from = i + 1;
        }
    }
    result += QStringView(text).sliced(from);
    return result;
}

std::optional<JsonError> inEditor(std::optional<JsonError> error, QByteArrayView text)
{
    if (error) {
        error->offset = utf8::utf16Units(text.first(error->offset));
    }
    return error;
}

std::optional<JsonError> errorOf(QByteArrayView text)
{
    const auto valid = jsontext::validate(text);
    return valid ? std::nullopt : inEditor(valid.error(), text);
}

//! Half a surrogate pair cannot be written as UTF-8: sending it would silently change it.
std::optional<JsonError> halfCharacter(const QString &text)
{
    if (text.isValidUtf16()) {
        return std::nullopt;
    }
    for (qsizetype i = 0; i < text.size(); ++i) {
        if (text[i].isHighSurrogate() && i + 1 < text.size() && text[i + 1].isLowSurrogate()) {
            ++i;
        } else if (text[i].isSurrogate()) {
            const auto before = QStringView(text).first(i);
            const auto lineStart = before.lastIndexOf(u'\n') + 1;
            const auto column = utf8::characters(before.sliced(lineStart).toUtf8());
            return JsonError{.code = JsonError::Code::InvalidUtf8,
                             .offset = i,
                             .line = int(before.count(u'\n')) + 1,
                             .column = int(column) + 1};
        }
    }
    return std::nullopt;
}

} // namespace

struct EditableText::Tokens
{
    JsonIndex original;
    JsonIndex shown; //!< one token for each of the original
};

EditableText::EditableText(QByteArray original)
    : m_original(std::move(original))
{
    if (auto tokens = JsonIndex::of(m_original)) {
        showJson(std::move(*tokens));
    } else {
        showText();
    }
}

EditableText EditableText::asPlainText(QByteArray original)
{
    EditableText result;
    result.m_original = std::move(original);
    result.showText();
    return result;
}

void EditableText::showJson(JsonIndex original)
{
    m_isJson = true;
    m_shown = withEscapes(utf8::toString(*jsontext::indent(m_original)));
    m_tokens = std::make_shared<const Tokens>(Tokens{std::move(original), *JsonIndex::of(m_shown.toUtf8())});
}

void EditableText::showText()
{
    m_shown = utf8::toString(m_original);
    const bool isAscii = m_shown.size() == m_original.size(); // if it is valid UTF-8
    const auto lineFeeds = m_original.count('\n');
    const auto returns = m_original.count('\r');
    const auto pairs = m_original.count("\r\n");
    if (returns > 0 && (pairs == 0 || pairs == returns)) {
        if (pairs == lineFeeds) {
            m_lineEnd = pairs > 0 ? "\r\n" : "\r";
            m_shown.replace(pairs > 0 ? u"\r\n"_s : u"\r"_s, u"\n"_s);
        }
    }
    const bool severalKinds = returns > 0 && m_lineEnd == "\n";
    m_editable = utf8::firstInvalid(m_original) < 0 && !severalKinds && !m_original.contains('\0')
        && (isAscii || std::ranges::none_of(m_shown, [](QChar c) { return breaksInEditor(c.unicode()); }));
}

EditableText::Composed EditableText::compose(const QString &edited) const
{
    if (!m_editable || edited == m_shown) {
        return {.bytes = m_original,
                .error = m_isJson ? std::nullopt : errorOf(m_editable ? m_shown.toUtf8() : m_original),
                .identicalBytes = m_original.size()};
    }
    auto text = edited.toUtf8();
    if (const auto half = halfCharacter(edited)) {
        auto result = composeText(std::move(text));
        result.error = half;
        return result;
    }
    const auto tokens = JsonIndex::of(text);
    if (!m_isJson || !tokens) {
        auto result = composeText(text);
        if (!tokens) {
            result.error = inEditor(tokens.error(), text);
        }
        return result;
    }
    auto merged = mergeTokens(m_tokens->original, m_tokens->shown, *tokens);
    const auto differing = std::max(m_original.size(), merged.bytes.size()) - merged.takenOver;
    return {.bytes = std::move(merged.bytes), .changedBytes = differing, .identicalBytes = merged.takenOver};
}

EditableText::Composed EditableText::composeText(QByteArray edited) const
{
    if (m_lineEnd != "\n") {
        edited.replace("\n", m_lineEnd);
    }
    const auto identical = utf8::commonEnds(m_original, edited);
    const auto differing = std::max(m_original.size(), edited.size()) - identical;
    return {.bytes = std::move(edited), .changedBytes = differing, .identicalBytes = identical};
}

} // namespace dlo
