// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/secret.h"

#include <optional>

namespace dlo {

//! AES-GCM with a full tag. A key is 32, 48 or 64 hex digits.
struct AesGcmMessage
{
    static constexpr qsizetype tagSize = 16;
    static constexpr qsizetype usualNonceSize = 12;

    QByteArray nonce = {};
    QByteArray cipherText = {};
    QByteArray tag = {};
    QByteArray associatedData = {};

    [[nodiscard]] static bool isKey(QByteArrayView hex);
    //! Nothing: the key is wrong or the message damaged.
    [[nodiscard]] std::optional<QByteArray> decrypt(const Secret &key) const;
    //! Fills \c nonce with random bytes.
    [[nodiscard]] bool renewNonce();
    //! Sets \c cipherText and \c tag.
    [[nodiscard]] bool encrypt(QByteArrayView plain, const Secret &key);
};

} // namespace dlo
