// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/chain/cipherlayout.h"
#include "base/json/jsonindex.h"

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

    // What nothing marks as encrypted is so if one of the keys opens it, in any CipherLayout.
    //! Quick. False: \a payload has no text that is long enough for openedText() or openedJson().
    [[nodiscard]] static bool mayBeUnmarkedIn(QByteArrayView payload);
    [[nodiscard]] static std::optional<EncryptedValue> openedBytes(QByteArrayView bytes, std::span<const Secret> keys);
    //! Hex or Base64, in one piece or with separators, perhaps after a prefix such as "v1:".
    [[nodiscard]] static std::optional<EncryptedValue> openedText(const QByteArray &text, std::span<const Secret> keys);
    //! A string with such a text, or an object with the parts in two or three of its members.
    [[nodiscard]] static std::optional<EncryptedValue> openedJson(const JsonIndex &json, JsonIndex::Token value,
                                                                  std::span<const Secret> keys);

    [[nodiscard]] const Base64Style &style() const { return m_style; } //!< as far as it shows it

    //! Tries each key, and remembers the one that fits. The result begins with the plainMembers(), which are read-only.
    [[nodiscard]] std::optional<QByteArray> decrypt(std::span<const Secret> keys);
    //! After decrypt(): \a plain in the same form, with the same key and a fresh nonce.
    [[nodiscard]] std::optional<QByteArray> encrypt(const QByteArray &plain, const Base64Style &style = {}) const;

private:
    using Writer = std::function<QByteArray(const AesGcmMessage &, const Base64Style &)>;
    using Joiner = std::function<QByteArray(const QByteArrayList &texts)>;

    EncryptedValue(AesGcmMessage message, Writer write);
    [[nodiscard]] static std::optional<EncryptedValue> ofEnvelope(const JsonIndex &json, JsonIndex::Token object);
    [[nodiscard]] static std::optional<EncryptedValue> opened(const QByteArrayList &texts, const Joiner &join,
                                                              std::span<const Secret> keys);
    [[nodiscard]] static std::optional<EncryptedValue> openedObject(const JsonIndex &json, JsonIndex::Token object,
                                                                    std::span<const Secret> keys);

    [[nodiscard]] QByteArray withPlainMembers(const QByteArray &content);
    [[nodiscard]] std::optional<QByteArray> withoutPlainMembers(const QByteArray &shown) const;

    AesGcmMessage m_message;
    Writer m_write;
    Secret m_key;
    QByteArray m_unusedIv; //!< Queen stores 16 bytes and uses 12
    bool m_isDeflated = false;
    QByteArray m_deflated;
    Base64Style m_style;
    QByteArray m_plainMembers;
    bool m_isField = false;
    QByteArray m_prefix; //!< what withPlainMembers() put in front
    bool m_isQuoted = false;
};

} // namespace dlo
