// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/document/envelope.h"

#include "base/json/jsonstring.h"
#include "base/json/jsontext.h"
#include "payload/document/aesgcm.h"

#include <array>
#include <climits>
#include <memory>
#include <optional>

namespace dlo::envelope {

namespace {

constexpr qsizetype ivSize = 16;
constexpr int nonceSize = 12; // of the 16 stored bytes of the iv only these are used: queen-http.md section 9
constexpr qsizetype keySize = 32;

bool isBrokerKey(const Secret &key)
{
    return key.reveal().size() == 2 * keySize && AesGcmMessage::isKey(key.reveal());
}

struct Members
{
    std::optional<QByteArray> encrypted;
    std::optional<QByteArray> iv;
    std::optional<QByteArray> authTag;
    [[nodiscard]] bool complete() const { return encrypted && iv && authTag; }
};

//! Most payloads are no envelope: find that out without reading them twice.
bool mayBeOne(QByteArrayView json)
{
    return json.trimmed().startsWith('{') && (json.contains("\"authTag\"") || json.contains('\\'));
}

std::optional<Members> members(QByteArrayView json)
{
    if (!mayBeOne(json)) {
        return std::nullopt;
    }
    Members found;
    const bool valid = jsontext::forEachChild(json, [&](QByteArrayView token, QByteArrayView value) {
        const auto text
            = [](QByteArrayView string) { return jsonstring::unescape(string, jsonstring::LoneSurrogate::Replace); };
        const auto name = text(token);
        auto *const slot = name == "encrypted" ? &found.encrypted
            : name == "iv"                     ? &found.iv
            : name == "authTag"                ? &found.authTag
                                               : nullptr;
        if (slot != nullptr) { // of two members with the same name the last counts, as the brokers read it
            *slot = value.startsWith('"') ? std::optional(text(value)) : std::nullopt;
        }
    });
    return valid && found.complete() ? std::optional(std::move(found)) : std::nullopt;
}

std::optional<QByteArray> decode(const QByteArray &base64)
{
    auto decoded
        = QByteArray::fromBase64Encoding(base64, QByteArray::Base64Encoding | QByteArray::AbortOnBase64DecodingErrors);
    return decoded ? std::optional(std::move(decoded.decoded)) : std::nullopt;
}

std::expected<AesGcmMessage, Problem> partsOf(QByteArrayView json)
{
    const auto sealed = members(json);
    if (!sealed) {
        return std::unexpected(Problem::NotAnEnvelope);
    }
    auto cipherText = decode(*sealed->encrypted);
    auto iv = decode(*sealed->iv);
    auto tag = decode(*sealed->authTag);
    if (!cipherText || !iv || !tag) {
        return std::unexpected(Problem::BadBase64);
    }
    if (iv->size() != ivSize || tag->size() != AesGcmMessage::tagSize || cipherText->size() > INT_MAX - ivSize) {
        return std::unexpected(Problem::BadSizes);
    }
    return AesGcmMessage{iv->first(nonceSize), std::move(*cipherText), std::move(*tag)};
}

} // namespace

bool looksLikeOne(QByteArrayView json)
{
    return members(json).has_value();
}

std::expected<Opened, Problem> openWithAny(QByteArrayView json, std::span<const Secret> keys)
{
    const auto parts = partsOf(json);
    if (!parts) {
        return std::unexpected(parts.error());
    }
    for (std::size_t i = 0; i < keys.size(); ++i) {
        if (isBrokerKey(keys[i])) {
            if (auto plain = parts->decrypt(keys[i])) {
                return Opened{std::move(*plain), i};
            }
        }
    }
    return std::unexpected(Problem::WrongKeyOrDamaged);
}

std::expected<QByteArray, Problem> seal(QByteArrayView plain, const Secret &key, QByteArrayView iv)
{
    if (!isBrokerKey(key)) {
        return std::unexpected(Problem::BadKeyLength);
    }
    if (iv.size() != ivSize || plain.size() > INT_MAX - ivSize) {
        return std::unexpected(Problem::BadSizes);
    }
    AesGcmMessage sealed{.nonce = iv.first(nonceSize).toByteArray()};
    if (!sealed.encrypt(plain, key)) {
        return std::unexpected(Problem::WrongKeyOrDamaged);
    }
    return "{\"encrypted\":\"" + sealed.cipherText.toBase64() + "\",\"iv\":\"" + iv.toByteArray().toBase64()
        + "\",\"authTag\":\"" + sealed.tag.toBase64() + "\"}";
}

} // namespace dlo::envelope
