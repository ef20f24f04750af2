// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "json/jsonindex.h"
#include "payload/aesgcm.h"

#include <functional>
#include <span>

namespace dlo {

//! One AES-GCM message in the form that its producer wrote: compact JWE (RFC 7516), a JSON envelope or bare bytes.
class EncryptedValue
{
public:
    //! Quick. False: neither ofJwe() nor ofJson() finds anything in \a payload.
    [[nodiscard]] static bool mayBeIn(QByteArrayView payload);

    [[nodiscard]] static std::optional<EncryptedValue> ofJwe(QByteArrayView text);
    //! An envelope, or a string with one or with a JWE.
    [[nodiscard]] static std::optional<EncryptedValue> ofJson(const JsonIndex &json, JsonIndex::Token value);
    //! If \a payload is an envelope: an object of the members that have nothing to do with encryption. Empty: none.
    [[nodiscard]] static QByteArray plainMembers(QByteArrayView payload);
    //! An envelope anywhere in \a payload has plainMembers().
    [[nodiscard]] static bool hasPlainMembers(QByteArrayView payload);
    //! Nonce, cipher text and tag in a row.
    [[nodiscard]] static std::optional<EncryptedValue> ofBytes(QByteArrayView bytes);

    //! Tries each key, and remembers the one that fits. The result begins with the plainMembers(), which are read-only.
    [[nodiscard]] std::optional<QByteArray> decrypt(std::span<const Secret> keys);
    //! After decrypt(): \a plain in the same form, with the same key and a fresh nonce.
    [[nodiscard]] std::optional<QByteArray> encrypt(const QByteArray &plain) const;

private:
    using Writer = std::function<QByteArray(const AesGcmMessage &)>;

    EncryptedValue(AesGcmMessage message, Writer write);
    [[nodiscard]] static std::optional<EncryptedValue> ofEnvelope(const JsonIndex &json, JsonIndex::Token object);

    [[nodiscard]] QByteArray withPlainMembers(const QByteArray &content);
    [[nodiscard]] std::optional<QByteArray> withoutPlainMembers(const QByteArray &shown) const;

    AesGcmMessage m_message;
    Writer m_write;
    Secret m_key;
    QByteArray m_unusedIv; //!< Queen stores 16 bytes and uses 12
    bool m_isDeflated = false;
    QByteArray m_deflated;
    QByteArray m_envelope;
    bool m_isField = false;
    QByteArray m_prefix; //!< what withPlainMembers() put in front
    bool m_isQuoted = false;
};

} // namespace dlo
