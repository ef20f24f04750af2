// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sha256.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>

#include <array>

namespace dlo {

namespace {
//! These calls fail only without memory or with a broken OpenSSL installation. A wrong checksum must not be written.
void requireDigest(int result)
{
    if (result != 1)
        qFatal("OpenSSL cannot compute SHA-256");
}

//! OpenSSL would free its state in exit(), while worker threads that have used it may still be ending.
void keepOpenSslAtExit()
{
    OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);
}
Q_CONSTRUCTOR_FUNCTION(keepOpenSslAtExit)

void startDigest(EVP_MD_CTX *context)
{
    static const EVP_MD *const algorithm = EVP_MD_fetch(nullptr, "SHA256", nullptr); // the look-up takes a lock
    requireDigest(context ? EVP_DigestInit_ex(context, algorithm, nullptr) : 0);
}

QByteArray finishDigestAsHex(EVP_MD_CTX *context)
{
    std::array<unsigned char, 32> digest{};
    requireDigest(context ? EVP_DigestFinal_ex(context, digest.data(), nullptr) : 0);
    return QByteArray::fromRawData(reinterpret_cast<const char *>(digest.data()), digest.size()).toHex();
}

using HmacContext = std::unique_ptr<EVP_MAC_CTX, void (*)(EVP_MAC_CTX *)>;

HmacContext newHmacContext()
{
    static EVP_MAC *const algorithm = EVP_MAC_fetch(nullptr, "HMAC", nullptr);
    HmacContext context(EVP_MAC_CTX_new(algorithm), EVP_MAC_CTX_free);
    auto name = std::to_array("SHA256");
    const std::array settings{OSSL_PARAM_construct_utf8_string("digest", name.data(), 0), OSSL_PARAM_construct_end()};
    // OpenSSL can copy a context only once it has a key.
    const std::array<unsigned char, 1> noKey{};
    requireDigest(context ? EVP_MAC_init(context.get(), noKey.data(), 0, settings.data()) : 0);
    return context;
}
} // namespace

Sha256::Sha256()
    : m_context(EVP_MD_CTX_new(), EVP_MD_CTX_free)
{
    startDigest(m_context.get());
}

QByteArray Sha256::hexOf(QByteArrayView bytes)
{
    Sha256 hash;
    hash.add(bytes);
    return finishDigestAsHex(hash.m_context.get());
}

QByteArray Sha256::hmac(QByteArrayView key, std::initializer_list<QByteArrayView> message)
{
    static const EVP_MAC_CTX *const prototype = newHmacContext().release(); // setting one up takes a lock
    const HmacContext context(EVP_MAC_CTX_dup(prototype), EVP_MAC_CTX_free);
    const auto bytesOf
        = [](QByteArrayView view) { return reinterpret_cast<const unsigned char *>(view.isNull() ? "" : view.data()); };
    requireDigest(context ? EVP_MAC_init(context.get(), bytesOf(key), std::size_t(key.size()), nullptr) : 0);
    for (const QByteArrayView part : message)
        requireDigest(EVP_MAC_update(context.get(), bytesOf(part), std::size_t(part.size())));
    std::array<unsigned char, 32> code{};
    requireDigest(EVP_MAC_final(context.get(), code.data(), nullptr, code.size()));
    return QByteArrayView(code).toByteArray();
}

void Sha256::add(QByteArrayView bytes)
{
    requireDigest(EVP_DigestUpdate(m_context.get(), bytes.data(), std::size_t(bytes.size())));
}

QByteArray Sha256::hex() const
{
    const decltype(m_context) copy(EVP_MD_CTX_dup(m_context.get()), EVP_MD_CTX_free);
    return finishDigestAsHex(copy.get());
}

} // namespace dlo
