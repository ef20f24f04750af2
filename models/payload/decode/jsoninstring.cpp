// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/decode/jsoninstring.h"

#include "payload/decode/codec.h"
#include "payload/decode/respell.h"
#include "base/json/jsonstring.h"
#include "base/json/jsontext.h"
#include "base/json/jsonwrite.h"
#include "base/json/utf8.h"

#include <array>
#include <functional>

namespace dlo::codec {

namespace {

//! One character in the text between the quotes of a valid JSON string.
SpelledUnit unitAt(QByteArrayView inner, qsizetype at)
{
    const auto rest = inner.sliced(at);
    if (rest[0] != '\\') {
        const int length = std::max(utf8::sequenceLength(rest.begin(), rest.end()), 1);
        return {.spelled = length, .meant = length};
    }
    const auto escape = jsonstring::readEscape(rest);
    std::array<char, 4> bytes{};
    return {.spelled = escape.size, .meant = utf8::write(bytes.data(), escape.code) - bytes.data()};
}

QByteArray unicodeEscaped(QByteArrayView character, bool upper)
{
    const auto escaped = jsonwrite::unicodeEscapes(utf8::toString(character));
    return upper ? escaped.toUpper().replace('U', 'u') : escaped;
}

//! How a string writes its characters.
class Spelling
{
public:
    explicit Spelling(QByteArrayView inner)
    {
        for (qsizetype at = inner.indexOf('\\'); at >= 0;) {
            const auto escape = jsonstring::readEscape(inner.sliced(at));
            const auto spelled = inner.sliced(at, escape.size);
            if (escape.code >= 0x80) {
                m_escapesOthers = true;
            } else if (m_escapes[escape.code].isEmpty()) {
                m_escapes[escape.code] = spelled;
            }
            m_upper = m_upper || std::ranges::any_of(spelled.sliced(2), [](char c) { return c >= 'A' && c <= 'F'; });
            at = inner.indexOf('\\', at + escape.size);
        }
    }

    [[nodiscard]] QByteArray spell(QByteArrayView text) const
    {
        QByteArray spelled;
        qsizetype copied = 0;
        for (qsizetype at = 0; at < text.size(); ++at) {
            if (isVerbatim(quint8(text[at]))) {
                continue;
            }
            const int length = std::max(utf8::sequenceLength(text.begin() + at, text.end()), 1);
            spelled.append(text.sliced(copied, at - copied)).append(escaped(text.sliced(at, length)));
            copied = at + length;
            at = copied - 1;
        }
        return spelled.append(text.sliced(copied));
    }

private:
    [[nodiscard]] bool isVerbatim(quint8 byte) const
    {
        return byte >= 0x80 ? !m_escapesOthers
                            : byte >= ' ' && byte != '"' && byte != '\\' && m_escapes[byte].isEmpty();
    }

    [[nodiscard]] QByteArray escaped(QByteArrayView character) const
    {
        if (character.size() > 1) {
            return unicodeEscaped(character, m_upper);
        }
        if (const QByteArrayView known = m_escapes[quint8(character[0]) & 0x7fU]; !known.isEmpty()) {
            return known.toByteArray();
        }
        QByteArray usual;
        jsonwrite::appendEscaped(usual, character, jsonwrite::ShortEscapes::WhiteSpace);
        return usual.startsWith("\\u") ? unicodeEscaped(character, m_upper) : usual;
    }

    std::array<QByteArrayView, 0x80> m_escapes = {}; //!< of ASCII
    bool m_escapesOthers = false;
    bool m_upper = false;
};

std::expected<JsonToken, DecodeProblem> onlyString(QByteArrayView json)
{
    const auto tokens = jsontext::tokenize(json);
    if (!tokens) {
        const auto &error = tokens.error();
        const bool cut = error.code == JsonError::Code::UnclosedString || error.code == JsonError::Code::Empty;
        const auto at = json.trimmed();
        return problem(at.startsWith('"') || at.isEmpty() ? (cut ? Code::Truncated : Code::Malformed) : Code::NotThis,
                       error.offset);
    }
    if (tokens->size() != 1 || tokens->front().kind != JsonTokenKind::String) {
        return problem(Code::NotThis, tokens->front().offset);
    }
    return tokens->front();
}

} // namespace

DecodeResult decodeJsonString(QByteArrayView json, qsizetype limit)
{
    const auto token = onlyString(json);
    if (!token) {
        return std::unexpected(token.error());
    }
    auto text = jsonstring::unescape(json.sliced(token->offset, token->size), jsonstring::LoneSurrogate::Replace);
    if (const auto lone = jsonstring::firstLoneSurrogate(json); lone >= 0) {
        return problem(Code::BadCharacter, lone, std::move(text));
    }
    Decoded decoded{.bytes = std::move(text)};
    cutAt(decoded, limit);
    return decoded;
}

EncodeResult encodeJsonString(QByteArrayView text, QByteArrayView original)
{
    const auto token = onlyString(original);
    const auto decoded = decodeJsonString(original, original.size());
    if (!token || !decoded) {
        return std::unexpected(decoded.error());
    }
    if (const auto bad = utf8::firstInvalid(text); bad >= 0) {
        return problem(Code::BadValue, bad);
    }
    const auto inner = original.sliced(token->offset + 1, token->size - 2);
    const Spelling spelling(inner);
    const auto spell = [&spelling](QByteArrayView part) { return spelling.spell(part); };
    const QByteArray spelled = inner.contains('\\')
        ? respell(inner, decoded->bytes, text, std::bind_front(unitAt, inner), spell)
        : spell(text);
    return original.toByteArray().replace(token->offset + 1, inner.size(), spelled);
}

} // namespace dlo::codec
