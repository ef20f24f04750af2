// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "change/chain/encryptedvalue.h"

#include "change/exactstring.h"
#include "change/jsonsplice.h"
#include "change/pointerpath.h"
#include "payload/decode/decoder.h"
#include "core/needle.h"
#include "json/jsontext.h"

#include <algorithm>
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

//! How an envelope writes its bytes.
struct ByteSpelling
{
    bool isHex = false;
    QByteArray::Base64Options base64 = {};

    [[nodiscard]] static ByteSpelling of(const QByteArrayList &texts)
    {
        const QByteArray all = texts.join();
        const bool isPadded = std::ranges::all_of(texts, [](const QByteArray &text) { return text.size() % 4 == 0; });
        const bool isUrl
            = all.contains('-') || all.contains('_') || (!isPadded && isBase64UrlText(QByteArrayView(all)));
        ByteSpelling spelling{.isHex = std::ranges::all_of(all, [](uchar c) { return std::isxdigit(c) != 0; })};
        spelling.base64.setFlag(QByteArray::Base64UrlEncoding, isUrl)
            .setFlag(QByteArray::OmitTrailingEquals, !isPadded);
        return spelling;
    }
    [[nodiscard]] QByteArray read(const QByteArray &text) const
    {
        return isHex ? QByteArray::fromHex(text) : QByteArray::fromBase64(text, base64);
    }
    [[nodiscard]] QByteArray write(const QByteArray &bytes) const
    {
        return isHex ? bytes.toHex() : bytes.toBase64(base64);
    }
};

//! The first of \a names that is a string. 0: none.
JsonIndex::Token stringMember(const JsonIndex &json, JsonIndex::Token object, std::initializer_list<QByteArray> names)
{
    for (const QByteArray &name : names) {
        if (const auto value = pointerpath::find(json, {&name, 1}, object); value && json.isString(*value))
            return *value;
    }
    return 0;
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
    static const Needle ivMember(R"("iv")", Needle::Case::Exact);
    static const Needle nonceMember(R"("nonce")", Needle::Case::Exact);
    const bool hasIv = ivMember.isIn(payload) || nonceMember.isIn(payload) || text.contains(R"(\"iv\")")
        || text.contains(R"(\"nonce\")");
    return hasIv
        && (text.contains("\"encrypted") || text.contains("\"cipher") || text.contains("ag\"")
            || text.contains(R"(ag\")"));
}

std::optional<EncryptedValue> EncryptedValue::ofJwe(QByteArrayView text)
{
    const QByteArrayList parts
        = text.trimmed().startsWith('e') ? text.trimmed().toByteArray().split('.') : QByteArrayList();
    if (parts.size() != 5)
        return std::nullopt;
    const ByteSpelling spelling{.base64 = jweBase64};
    const auto header = JsonIndex::of(spelling.read(parts[0]));
    if (!header
        || stringMember(*header, 0, {"enc"_ba})
            == 0) // no key opens the other algorithms, but they are encrypted all the same
        return std::nullopt;
    EncryptedValue value({spelling.read(parts[2]), spelling.read(parts[3]), spelling.read(parts[4]), parts[0]},
                         [spelling, wrappedKey = parts[1]](const AesGcmMessage &message) {
                             return QByteArrayList{message.associatedData, wrappedKey, spelling.write(message.nonce),
                                                   spelling.write(message.cipherText), spelling.write(message.tag)}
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
        found->m_write
            = [write = found->m_write](const AesGcmMessage &message) { return exactstring::quoted(write(message)); };
    return found;
}

std::optional<EncryptedValue> EncryptedValue::ofEnvelope(const JsonIndex &json, JsonIndex::Token object)
{
    const auto iv = stringMember(json, object, {"iv"_ba, "nonce"_ba});
    if (iv == 0)
        return std::nullopt;
    const auto tag = stringMember(json, object, {"authTag"_ba, "auth_tag"_ba, "tag"_ba});
    const auto named = stringMember(
        json, object, {"encrypted"_ba, "encryptedData"_ba, "ciphertext"_ba, "cipherText"_ba, "cipher_text"_ba});
    const auto data = named == 0 && tag != 0 ? stringMember(json, object, {"content"_ba, "data"_ba}) : named;
    const auto textOf = [&json](JsonIndex::Token token) {
        return token == 0 ? QByteArray() : exactstring::unescape(json.token(token));
    };
    const auto spelling = ByteSpelling::of({textOf(iv), textOf(data), textOf(tag)});
    const QByteArray nonce = spelling.read(textOf(iv));
    const QByteArray tagBytes = spelling.read(textOf(tag));
    if (data == 0 || (named == 0 && tagBytes.size() != AesGcmMessage::tagSize)
        || (nonce.size() != AesGcmMessage::usualNonceSize && nonce.size() != longIvSize))
        return std::nullopt;
    const auto write = [=, envelope = json.value(object).toByteArray()](const AesGcmMessage &message) {
        const auto quoted = [&spelling](const QByteArray &bytes) { return exactstring::quoted(spelling.write(bytes)); };
        Splices members{{iv - object, quoted(message.nonce)},
                        {data - object, quoted(message.cipherText + (tag == 0 ? message.tag : QByteArray()))}};
        if (tag != 0)
            members.emplace(tag - object, quoted(message.tag));
        return spliced(*JsonIndex::of(envelope), members);
    };
    EncryptedValue value(withTrailingTag(nonce, spelling.read(textOf(data)) + tagBytes), write);
    value.m_envelope = json.value(object).toByteArray();
    value.m_isField = object != 0;
    return value;
}

QByteArray EncryptedValue::plainMembers(QByteArrayView payload)
{
    static const QRegularExpression ofEncryption(
        uR"re(\A"(iv|nonce|(auth_?)?tag|encrypted(data)?|cipher_?text|content|data|kid|key_?(id|version)|alg(orithm)?|enc|v)"\z)re"_s,
        QRegularExpression::CaseInsensitiveOption);
    const auto json = JsonIndex::ofView(payload);
    if (!json || !json->isObject(0) || !ofEnvelope(*json, 0))
        return {};
    QByteArrayList members;
    json->forEach(0, [&](JsonIndex::Token name, JsonIndex::Token value) {
        if (json->isContainer(value) || !QString::fromUtf8(json->token(name)).contains(ofEncryption))
            members += json->token(name).toByteArray().append(':').append(json->value(value));
        return true;
    });
    return members.isEmpty() ? QByteArray() : members.join(',').prepend('{').append('}');
}

bool EncryptedValue::hasPlainMembers(QByteArrayView payload)
{
    const auto json = JsonIndex::ofView(payload);
    for (JsonIndex::Token token = 0; json && token < json->count(); ++token) {
        if (const auto value = ofJson(*json, token); value && !plainMembers(value->m_envelope).isEmpty())
            return true;
    }
    return false;
}

std::optional<EncryptedValue> EncryptedValue::ofBytes(QByteArrayView bytes)
{
    constexpr qsizetype nonceSize = AesGcmMessage::usualNonceSize;
    if (bytes.size() < nonceSize + AesGcmMessage::tagSize)
        return std::nullopt;
    return EncryptedValue(
        withTrailingTag(bytes.first(nonceSize).toByteArray(), bytes.sliced(nonceSize).toByteArray()),
        [](const AesGcmMessage &message) -> QByteArray { return message.nonce + message.cipherText + message.tag; });
}

QByteArray EncryptedValue::withPlainMembers(const QByteArray &content)
{
    const QByteArray members = plainMembers(m_envelope);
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

std::optional<QByteArray> EncryptedValue::encrypt(const QByteArray &plain) const
{
    const auto own = withoutPlainMembers(plain);
    if (!own)
        return std::nullopt;
    const auto content = m_isDeflated ? decoder::encode(DecoderId::Deflate, *own, m_deflated) : EncodeResult(*own);
    AesGcmMessage message = m_message;
    if (!content || !message.renewNonce() || !message.encrypt(*content, m_key))
        return std::nullopt;
    message.nonce += m_unusedIv;
    return m_write(message);
}

} // namespace dlo
