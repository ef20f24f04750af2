// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/secret.h"
#include "payload/document/aesgcm.h"

#include <QHash>
#include <QSet>
#include <QString>

namespace dlo {

//! Which of an entry's values is encrypted. The numbers are part of the stored format.
enum class TrashValue : std::uint8_t
{
    Payload = 0,
    SentPayload = 1,
    SentHeaders = 2,
};

/*! An AES-256-GCM key for payloads in the journal. A stored value is a random nonce, the ciphertext and the tag. It is
    bound to its role and its dead letter (LetterKey::toString()). Immutable; any thread. */
class TrashKey
{
public:
    static constexpr qsizetype overhead = AesGcmMessage::usualNonceSize + AesGcmMessage::tagSize; //!< bytes per value

    TrashKey() = default;
    explicit TrashKey(Secret hex);
    [[nodiscard]] static TrashKey generate();

    [[nodiscard]] bool isNull() const { return m_id.isEmpty(); }
    //! Derived from the key, so it also shows whether the keychain has returned the right one.
    [[nodiscard]] const QString &id() const { return m_id; }
    [[nodiscard]] const Secret &secret() const { return m_hex; }

    [[nodiscard]] std::optional<QByteArray> encrypt(QByteArrayView plain, TrashValue role, const QString &letter) const;
    //! Nothing if \a stored is damaged, or belongs to another key, role or dead letter.
    [[nodiscard]] std::optional<QByteArray> decrypt(const QByteArray &stored, TrashValue role,
                                                    const QString &letter) const;

private:
    Secret m_hex;
    QString m_id;
};

//! The key that encrypts new entries, by profile ID. Other connections leave decrypted payloads out.
using TrashWriteKeys = QHash<QString, TrashKey>;

//! The keys that one read of the journal has, and those that it lacked. See callJournalWithKeys().
struct TrashKeyring
{
    QHash<QString, TrashKey> keys = {}; //!< by ID
    QSet<QString> missing = {};

    //! A null key if it is missing, or if \a id is empty.
    [[nodiscard]] TrashKey find(const QString &id);
};

} // namespace dlo
