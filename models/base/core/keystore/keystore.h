// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/secret.h"

#include <QByteArrayList>

#include <cstdint>
#include <expected>
#include <vector>

// Certificates and private keys in PEM, DER, PKCS #12 and JKS form, decrypted in memory. Any thread.
namespace dlo::keystore {

enum class Fault : std::uint8_t
{
    Damaged,
    Unsupported, //!< an algorithm or a type of entry
    TooManyIterations,
    StorePassword, //!< missing or wrong
    KeyPassword, //!< missing or wrong
    NoCertificate,
    NoKey,
    KeyMismatch,
};
template <typename T>
using Outcome = std::expected<T, Fault>;

struct Password
{
    Secret text = {}; //!< UTF-8
    qint64 maxIterations = 5'000'000; //!< of a key derivation; a damaged count could take hours
};

struct Certificate
{
    enum class Role : std::uint8_t
    {
        Other,
        Trusted, //!< Java's trustedCertEntry
        OfKey, //!< the first of a key entry's chain
    };
    QByteArray der = {};
    Role role = Role::Other;
};

struct Key
{
    Secret der = {}; //!< as stored, so it may be encrypted
    QByteArray dekInfo = {}; //!< the cipher and IV of OpenSSL's traditional PEM encryption
};

struct Store
{
    std::vector<Certificate> certificates = {};
    std::vector<Key> keys = {};

    //! Those that Java trusts. All of them if the store marks none as trusted.
    [[nodiscard]] QByteArrayList authorities() const;
};

//! PKCS #12, JKS or DER, as opposed to text.
[[nodiscard]] bool isBinary(const QByteArray &bytes);
//! Recognises the format by content. Without a password, the integrity check is skipped, as in Java.
[[nodiscard]] Outcome<Store> read(const QByteArray &bytes, const Password &password);

} // namespace dlo::keystore
