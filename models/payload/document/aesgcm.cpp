// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/document/aesgcm.h"

#include <openssl/evp.h>
#include <openssl/rand.h>

#include <algorithm>
#include <cctype>
#include <climits>

namespace dlo {

namespace {

using CipherContext = std::unique_ptr<EVP_CIPHER_CTX, decltype(&EVP_CIPHER_CTX_free)>;

const unsigned char *input(QByteArrayView bytes)
{
    return reinterpret_cast<const unsigned char *>(bytes.data());
}

unsigned char *output(QByteArray &bytes)
{
    return reinterpret_cast<unsigned char *>(bytes.data());
}

//! Encrypts if \a tag is empty, and then sets it.
std::optional<QByteArray> runCipher(const AesGcmMessage &message, QByteArrayView data, const Secret &key,
                                    QByteArray &tag)
{
    const QByteArrayView hex = key.reveal();
    if (!AesGcmMessage::isKey(hex) || data.size() > INT_MAX / 2)
        return std::nullopt;
    const Secret raw(QByteArray::fromHex(QByteArray::fromRawData(hex.data(), hex.size())));
    const EVP_CIPHER *cipher = hex.size() == 32 ? EVP_aes_128_gcm()
        : hex.size() == 48                      ? EVP_aes_192_gcm()
                                                : EVP_aes_256_gcm();
    const bool encrypts = tag.isEmpty();
    tag.resize(AesGcmMessage::tagSize);
    const CipherContext owner(EVP_CIPHER_CTX_new(), EVP_CIPHER_CTX_free);
    EVP_CIPHER_CTX *context = owner.get();
    const auto passTag
        = [&](int request) { return EVP_CIPHER_CTX_ctrl(context, request, int(tag.size()), tag.data()) == 1; };
    QByteArray result(data.size() + AesGcmMessage::tagSize, Qt::Uninitialized);
    const auto update = [context](unsigned char *to, QByteArrayView from) {
        int size = 0;
        return from.isEmpty() || EVP_CipherUpdate(context, to, &size, input(from), int(from.size())) == 1;
    };
    int rest = 0;
    const bool isDone = context && EVP_CipherInit_ex(context, cipher, nullptr, nullptr, nullptr, int(encrypts)) == 1
        && EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_AEAD_SET_IVLEN, int(message.nonce.size()), nullptr) == 1
        && EVP_CipherInit_ex(context, nullptr, nullptr, input(raw.reveal()), input(message.nonce), int(encrypts)) == 1
        && update(nullptr, message.associatedData) && update(output(result), data)
        && (encrypts || passTag(EVP_CTRL_AEAD_SET_TAG))
        && EVP_CipherFinal_ex(context, output(result) + data.size(), &rest) == 1
        && (!encrypts || passTag(EVP_CTRL_AEAD_GET_TAG));
    if (!isDone) {
        OPENSSL_cleanse(result.data(), size_t(result.size()));
        return std::nullopt;
    }
    result.truncate(data.size());
    return result;
}

} // namespace

bool AesGcmMessage::isKey(QByteArrayView hex)
{
    return (hex.size() == 32 || hex.size() == 48 || hex.size() == 64)
        && std::ranges::all_of(hex, [](uchar c) { return std::isxdigit(c) != 0; });
}

std::optional<QByteArray> AesGcmMessage::decrypt(const Secret &key) const
{
    QByteArray expected = tag;
    return tag.size() == tagSize ? runCipher(*this, cipherText, key, expected) : std::nullopt;
}

bool AesGcmMessage::renewNonce()
{
    return RAND_bytes(output(nonce), int(nonce.size())) == 1;
}

bool AesGcmMessage::encrypt(QByteArrayView plain, const Secret &key)
{
    tag.clear();
    const auto encrypted = runCipher(*this, plain, key, tag);
    cipherText = encrypted.value_or(QByteArray());
    return encrypted.has_value();
}

} // namespace dlo
