// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/chain/encryptedvalue.h"

#include "payload/fields/exactstring.h"
#include "payload/fields/jsonsplice.h"
#include "payload/decode/decoder.h"
#include "base/core/needle.h"
#include "base/json/jsontext.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cctype>
#include <QRegularExpression>
#include <QSet>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr auto jweBase64 = QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals;
constexpr qsizetype longIvSize = 16;

bool isBase64UrlText(std::string_view text)
{
    return std::ranges::all_of(text, [](uchar c) { return std::isalnum(c) != 0 || c == '-' || c == '_'; });
}

//! The first of \a names, in any case, that is a string. 0: none.
JsonIndex::Token stringMember(const JsonIndex &json, JsonIndex::Token object, std::initializer_list<QByteArray> names)
{
    JsonIndex::Token found = 0;
    for (const auto *wanted = names.begin(); wanted != names.end() && found == 0 && json.isObject(object); ++wanted) {
        json.forEach(object, [&](JsonIndex::Token name, JsonIndex::Token value) {
            if (json.isString(value)
                && json.token(name).sliced(1).chopped(1).compare(*wanted, Qt::CaseInsensitive) == 0)
                found = value;
            return found == 0;
        });
    }
    return found;
}

//! The members of \a object, apart from those that \a isLeftOut takes by their value. Empty: none.
QByteArray membersWithout(const JsonIndex &json, JsonIndex::Token object,
                          const std::function<bool(JsonIndex::Token name, JsonIndex::Token value)> &isLeftOut)
{
    QByteArrayList members;
    json.forEach(object, [&](JsonIndex::Token name, JsonIndex::Token value) {
        if (!isLeftOut(name, value))
            members += json.token(name).toByteArray().append(':').append(json.value(value));
        return true;
    });
    return members.isEmpty() ? QByteArray() : members.join(',').prepend('{').append('}');
}

bool isAboutEncryption(QByteArrayView quotedName)
{
    static const QRegularExpression names(
        uR"re(\A"(iv|nonce|(auth_?)?tag|encrypted(data)?|cipher_?text|content|data|kid|key_?(id|version)|alg(orithm)?|enc|v)"\z)re"_s,
        QRegularExpression::CaseInsensitiveOption);
    return QString::fromUtf8(quotedName).contains(names);
}

bool isCipherLetter(char c)
{
    return std::isalnum(uchar(c)) != 0 || QByteArrayView("+/-_=\\").contains(c);
}

//! Before the encrypted bytes: none, a version, or Tink's version and key ID.
constexpr std::array<qsizetype, 3> prefixSizes{0, 1, 5};

//! Puts texts in place of the string \a members of \a object.
auto memberWriter(const JsonIndex &json, JsonIndex::Token object, const QList<JsonIndex::Token> &members)
{
    return [envelope = json.value(object).toByteArray(), object, members](const QByteArrayList &texts) {
        Splices splices;
        for (qsizetype i = 0; i < members.size(); ++i)
            splices.emplace(members[i] - object, exactstring::quoted(texts[i]));
        const auto index = JsonIndex::of(envelope);
        return index ? spliced(*index, splices) : QByteArray();
    };
}

QByteArrayList textsOf(const JsonIndex &json, const QList<JsonIndex::Token> &strings)
{
    QByteArrayList texts;
    for (const JsonIndex::Token token : strings)
        texts += exactstring::unescape(json.token(token));
    return texts;
}

//! The tag follows the cipher text.
AesGcmMessage withTrailingTag(const QByteArray &nonce, const QByteArray &rest)
{
    const QByteArray tag = rest.right(AesGcmMessage::tagSize);
    return {nonce, rest.chopped(tag.size()), tag};
}

} // namespace

EncryptedValue::EncryptedValue(AesGcmMessage message, Writer write)
    : m_message(std::move(message))
    , m_write(std::move(write))
{ }

bool EncryptedValue::mayBeIn(QByteArrayView payload)
{
    const std::string_view text = payload;
    constexpr size_t ivDigits = 16;
    static const Needle twoDots("..", Needle::Case::Exact);
    for (size_t at = twoDots.isIn(payload) ? text.find("..") : std::string_view::npos; at != std::string_view::npos;
         at = text.find("..", at + 1)) {
        if (const auto iv = text.substr(at + 2, ivDigits + 1);
            iv.find('.') == ivDigits && isBase64UrlText(iv.substr(0, ivDigits)))
            return true;
    }
    static const Needle header("eyJ", Needle::Case::Exact); // of a JWE with any other algorithm
    for (size_t at = header.isIn(payload) ? text.find("eyJ") : std::string_view::npos; at != std::string_view::npos;) {
        const auto token = text.substr(at, text.find('"', at) - at);
        if (ofJwe(token))
            return true;
        at = text.find("eyJ", at + token.size());
    }
    const auto isIn = [payload](const Needle &needle) { return needle.isIn(payload); };
    using enum Needle::Case;
    static const std::array nonceStarts{Needle("\"iv", Ascii), Needle("\"nonce", Ascii)}; // halves the passes
    static const std::array nonces{Needle(R"("iv")", Ascii), Needle(R"("nonce")", Ascii), Needle(R"(\"iv\")", Ascii),
                                   Needle(R"(\"nonce\")", Ascii)};
    static const std::array others{Needle("\"encrypted", Ascii), Needle("\"cipher", Ascii), Needle("ag\"", Ascii),
                                   Needle(R"(ag\")", Ascii)};
    return std::ranges::any_of(nonceStarts, isIn) && std::ranges::any_of(nonces, isIn)
        && std::ranges::any_of(others, isIn);
}

bool EncryptedValue::mayBeUnmarkedIn(QByteArrayView payload)
{
    constexpr int lettersOfTag = 22;
    int run = 0;
    return std::ranges::any_of(payload, [&run](char c) {
        run = isCipherLetter(c) ? run + 1 : 0;
        return run == lettersOfTag;
    });
}

std::optional<EncryptedValue> EncryptedValue::ofJwe(QByteArrayView text)
{
    const QByteArrayList parts
        = text.trimmed().startsWith('e') ? text.trimmed().toByteArray().split('.') : QByteArrayList();
    if (parts.size() != 5)
        return std::nullopt;
    const auto read = [&parts](qsizetype i) { return QByteArray::fromBase64(parts[i], jweBase64); };
    const auto header = JsonIndex::of(read(0));
    if (!header
        || stringMember(*header, 0, {"enc"_ba})
            == 0) // no key opens the other algorithms, but they are encrypted all the same
        return std::nullopt;
    EncryptedValue value({read(2), read(3), read(4), parts[0]},
                         [wrappedKey = parts[1]](const AesGcmMessage &message, const Base64Style &) {
                             return QByteArrayList{
                                 message.associatedData, wrappedKey, message.nonce.toBase64(jweBase64),
                                 message.cipherText.toBase64(jweBase64), message.tag.toBase64(jweBase64)}
                                 .join('.');
                         });
    value.m_isDeflated = header->token(stringMember(*header, 0, {"zip"_ba})) == R"("DEF")";
    return value;
}

std::optional<EncryptedValue> EncryptedValue::ofJson(const JsonIndex &json, JsonIndex::Token value)
{
    if (json.isObject(value))
        return ofEnvelope(json, value);
    const QByteArrayView token = json.token(value);
    if (!token.startsWith("\"e") && !token.startsWith("\"{"))
        return std::nullopt;
    const QByteArray text = exactstring::unescape(token);
    const auto inner = JsonIndex::of(text);
    auto found = inner ? ofEnvelope(*inner, 0) : ofJwe(text);
    if (found)
        found->m_write = [write = found->m_write](const AesGcmMessage &message, const Base64Style &style) {
            return exactstring::quoted(write(message, style));
        };
    return found;
}

std::optional<EncryptedValue> EncryptedValue::ofEnvelope(const JsonIndex &json, JsonIndex::Token object)
{
    const auto iv = stringMember(json, object, {"iv"_ba, "nonce"_ba});
    if (iv == 0)
        return std::nullopt;
    const auto tag = stringMember(json, object, {"authTag"_ba, "auth_tag"_ba, "tag"_ba});
    const auto named
        = stringMember(json, object, {"encrypted"_ba, "encryptedData"_ba, "ciphertext"_ba, "cipher_text"_ba});
    const auto data = named == 0 && tag != 0 ? stringMember(json, object, {"content"_ba, "data"_ba}) : named;
    const auto members = tag == 0 ? QList{iv, data} : QList{iv, data, tag};
    auto readings = data == 0 ? std::vector<CipherTexts>() : CipherTexts::readingsOf(textsOf(json, members));
    if (readings.empty() && named != 0) // damaged, but encrypted all the same
        readings = CipherTexts::readingsOf(textsOf(json, {iv, iv}));
    if (readings.empty())
        return std::nullopt;
    const CipherTexts &texts = readings.front();
    const QByteArray nonce = texts.parts().constFirst();
    const QByteArray tagBytes = texts.parts().value(2);
    if ((named == 0 && tagBytes.size() != AesGcmMessage::tagSize)
        || (nonce.size() != AesGcmMessage::usualNonceSize && nonce.size() != longIvSize))
        return std::nullopt;
    const auto write = [texts, tag, join = memberWriter(json, object, members)](const AesGcmMessage &message,
                                                                                const Base64Style &style) {
        return join(texts.write(tag == 0 ? QByteArrayList{message.nonce, message.cipherText + message.tag}
                                         : QByteArrayList{message.nonce, message.cipherText, message.tag},
                                style));
    };
    EncryptedValue value(withTrailingTag(nonce, texts.parts().at(1) + tagBytes), write);
    value.m_style = texts.style();
    value.m_plainMembers = membersWithout(json, object, [&json](JsonIndex::Token name, JsonIndex::Token member) {
        return !json.isContainer(member) && isAboutEncryption(json.token(name));
    });
    value.m_isField = object != 0;
    return value;
}

QByteArray EncryptedValue::plainMembers(QByteArrayView payload)
{
    const auto json = JsonIndex::ofView(payload);
    const auto envelope = json && json->isObject(0) ? ofEnvelope(*json, 0) : std::nullopt;
    return envelope ? envelope->m_plainMembers : QByteArray();
}

bool EncryptedValue::hasPlainMembers(QByteArrayView payload)
{
    const auto json = JsonIndex::ofView(payload);
    for (JsonIndex::Token token = 0; json && token < json->count(); ++token) {
        if (const auto value = ofJson(*json, token); value && !value->m_plainMembers.isEmpty())
            return true;
    }
    return false;
}

std::optional<EncryptedValue> EncryptedValue::openedBytes(QByteArrayView bytes, std::span<const Secret> keys)
{
    for (const qsizetype size : prefixSizes) {
        const QByteArrayList parts{bytes.mid(size).toByteArray()};
        for (const CipherLayout &layout : CipherLayout::fitting(parts)) {
            EncryptedValue value(layout.read(parts),
                                 [layout, prefix = bytes.left(size).toByteArray()](const AesGcmMessage &message,
                                                                                   const Base64Style &) -> QByteArray {
                                     return prefix + layout.write(message).constFirst();
                                 });
            if (EncryptedValue(value).decrypt(keys))
                return value;
        }
    }
    return std::nullopt;
}

std::optional<EncryptedValue> EncryptedValue::opened(const QByteArrayList &texts, const Joiner &join,
                                                     std::span<const Secret> keys)
{
    for (const CipherTexts &reading : CipherTexts::readingsOf(texts)) {
        if (auto value = texts.size() == 1 ? openedBytes(reading.parts().constFirst(), keys) : std::nullopt) {
            value->m_style = reading.style();
            value->m_write = [=, write = value->m_write](const AesGcmMessage &message, const Base64Style &style) {
                return join(reading.write({write(message, style)}, style));
            };
            return value;
        }
        for (const CipherLayout &layout :
             texts.size() == 1 ? std::vector<CipherLayout>() : CipherLayout::fitting(reading.parts())) {
            EncryptedValue value(layout.read(reading.parts()),
                                 [=](const AesGcmMessage &message, const Base64Style &style) {
                                     return join(reading.write(layout.write(message), style));
                                 });
            value.m_style = reading.style();
            if (EncryptedValue(value).decrypt(keys))
                return value;
        }
    }
    return std::nullopt;
}

std::optional<EncryptedValue> EncryptedValue::openedText(const QByteArray &text, std::span<const Secret> keys)
{
    if (keys.empty() || !mayBeUnmarkedIn(text) || !text.isValidUtf8())
        return std::nullopt;
    if (auto whole = opened({text}, [](const QByteArrayList &texts) { return texts.constFirst(); }, keys))
        return whole;
    for (const QByteArray &separator : {":"_ba, "."_ba, "|"_ba, "$"_ba, ";"_ba, ","_ba, "--"_ba}) {
        QByteArrayList texts;
        qsizetype end = text.size();
        // The last one, two and three pieces.
        while (texts.size() < 3 && end > 0 && text.contains(separator)) {
            const qsizetype found = text.first(end).lastIndexOf(separator);
            const qsizetype start = found < 0 ? 0 : found + separator.size();
            texts.prepend(text.sliced(start, end - start));
            const auto join = [prefix = text.first(start), separator](const QByteArrayList &written) -> QByteArray {
                return prefix + written.join(separator);
            };
            if (auto value = opened(texts, join, keys))
                return value;
            end = found;
        }
    }
    return std::nullopt;
}

std::optional<EncryptedValue> EncryptedValue::openedObject(const JsonIndex &json, JsonIndex::Token object,
                                                           std::span<const Secret> keys)
{
    constexpr qsizetype mostMembers = 6;
    QList<JsonIndex::Token> strings;
    json.forEach(object, [&](JsonIndex::Token, JsonIndex::Token value) {
        if (json.isString(value) && std::ranges::all_of(json.token(value).sliced(1).chopped(1), isCipherLetter))
            strings += value;
        return strings.size() <= mostMembers;
    });
    for (unsigned chosen = 1; strings.size() <= mostMembers && chosen < 1U << unsigned(strings.size()); ++chosen) {
        if (std::popcount(chosen) != 2 && std::popcount(chosen) != 3)
            continue;
        QList<JsonIndex::Token> members;
        for (qsizetype i = 0; i < strings.size(); ++i) {
            if ((chosen >> unsigned(i) & 1U) != 0)
                members += strings[i];
        }
        if (auto value = opened(textsOf(json, members), memberWriter(json, object, members), keys)) {
            value->m_plainMembers = membersWithout(json, object, [&](JsonIndex::Token name, JsonIndex::Token member) {
                return members.contains(member) || (!json.isContainer(member) && isAboutEncryption(json.token(name)));
            });
            value->m_isField = true;
            return value;
        }
    }
    return std::nullopt;
}

std::optional<EncryptedValue> EncryptedValue::openedJson(const JsonIndex &json, JsonIndex::Token value,
                                                         std::span<const Secret> keys)
{
    if (keys.empty() || (!json.isObject(value) && !json.isString(value)))
        return std::nullopt;
    if (json.isObject(value))
        return openedObject(json, value, keys);
    const QByteArray text = exactstring::unescape(json.token(value));
    const auto inner = text.startsWith('{') ? JsonIndex::of(text) : std::unexpected(JsonError());
    auto found = inner ? openedObject(*inner, 0, keys) : openedText(text, keys);
    if (found) {
        found->m_write = [write = found->m_write](const AesGcmMessage &message, const Base64Style &style) {
            return exactstring::quoted(write(message, style));
        };
    }
    return found;
}

QByteArray EncryptedValue::withPlainMembers(const QByteArray &content)
{
    const QByteArray &members = m_plainMembers;
    if (members.isEmpty())
        return content;
    QSet<QByteArrayView> inner;
    const bool isObject = content.startsWith('{')
        && jsontext::forEachChild(content, [&inner](QByteArrayView name, QByteArrayView) { inner.insert(name); })
        && !inner.isEmpty();
    m_isQuoted = !isObject && m_isField && content.isValidUtf8();
    if (!isObject && !m_isQuoted)
        return content;
    m_prefix = "{";
    std::ignore = jsontext::forEachChild(members, [&](QByteArrayView name, QByteArrayView value) {
        if (!inner.contains(name))
            m_prefix.append(name).append(':').append(value).append(',');
    });
    if (isObject)
        return m_prefix + content.sliced(1);
    m_prefix += R"("decrypted":)";
    return m_prefix + exactstring::quoted(content) + '}';
}

std::optional<QByteArray> EncryptedValue::withoutPlainMembers(const QByteArray &shown) const
{
    if (m_prefix.isEmpty())
        return shown;
    if (!shown.startsWith(m_prefix))
        return std::nullopt;
    QByteArray rest = shown.sliced(m_prefix.size());
    if (!m_isQuoted)
        return rest.prepend('{');
    rest.chop(1);
    return rest.startsWith('"') && jsontext::validate(rest) ? std::optional(exactstring::unescape(rest.trimmed()))
                                                            : std::nullopt;
}

std::optional<QByteArray> EncryptedValue::decrypt(std::span<const Secret> keys)
{
    AesGcmMessage shortened = m_message;
    shortened.nonce.truncate(AesGcmMessage::usualNonceSize);
    for (const Secret &key : keys) {
        auto plain = m_message.decrypt(key);
        if (!plain && m_message.nonce.size() == longIvSize) {
            plain = shortened.decrypt(key);
            if (plain)
                m_unusedIv = std::exchange(m_message, shortened).nonce.sliced(shortened.nonce.size());
        }
        if (!plain)
            continue;
        m_key = key;
        if (!m_isDeflated)
            return withPlainMembers(*plain);
        m_deflated = *plain;
        const auto inflated = decoder::decode(DecoderId::Deflate, *plain);
        return inflated && !inflated->cutAtLimit ? std::optional(inflated->bytes) : std::nullopt;
    }
    return std::nullopt;
}

std::optional<QByteArray> EncryptedValue::encrypt(const QByteArray &plain, const Base64Style &style) const
{
    const auto own = withoutPlainMembers(plain);
    if (!own)
        return std::nullopt;
    const auto content = m_isDeflated ? decoder::encode(DecoderId::Deflate, *own, m_deflated) : EncodeResult(*own);
    AesGcmMessage message = m_message;
    if (!content || !message.renewNonce() || !message.encrypt(*content, m_key))
        return std::nullopt;
    message.nonce += m_unusedIv;
    return m_write(message, style);
}

} // namespace dlo
