// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/trash/trashkey.h"

#include "brokers/sha256.h"

#include <openssl/crypto.h>
#include <openssl/rand.h>

#include <array>

namespace dlo {

namespace {

QByteArray trashAssociatedData(TrashValue role, const QString &letter)
{
    return "dead-letter-office/trash/" + QByteArray::number(int(role)) + '/' + letter.toUtf8();
}

} // namespace

TrashKey::TrashKey(Secret hex)
    : m_hex(std::move(hex))
    , m_id(QString::fromLatin1(Sha256::hmac(m_hex.reveal(), {"trash-key-id"}).first(16).toHex()))
{ }

TrashKey TrashKey::generate()
{
    std::array<unsigned char, 32> bytes{};
    if (RAND_priv_bytes(bytes.data(), int(bytes.size())) != 1)
        return {};
    Secret hex(QByteArray::fromRawData(reinterpret_cast<const char *>(bytes.data()), std::ssize(bytes)).toHex());
    OPENSSL_cleanse(bytes.data(), bytes.size());
    return TrashKey(std::move(hex));
}

std::optional<QByteArray> TrashKey::encrypt(QByteArrayView plain, TrashValue role, const QString &letter) const
{
    AesGcmMessage message{.nonce = QByteArray(AesGcmMessage::usualNonceSize, 0),
                          .associatedData = trashAssociatedData(role, letter)};
    if (!message.renewNonce() || !message.encrypt(plain, m_hex))
        return std::nullopt;
    return QByteArray(message.nonce + message.cipherText + message.tag);
}

std::optional<QByteArray> TrashKey::decrypt(const QByteArray &stored, TrashValue role, const QString &letter) const
{
    if (isNull() || stored.size() < overhead)
        return std::nullopt;
    const AesGcmMessage message{.nonce = stored.first(AesGcmMessage::usualNonceSize),
                                .cipherText = stored.sliced(AesGcmMessage::usualNonceSize, stored.size() - overhead),
                                .tag = stored.last(AesGcmMessage::tagSize),
                                .associatedData = trashAssociatedData(role, letter)};
    return message.decrypt(m_hex);
}

TrashKey TrashKeyring::find(const QString &id)
{
    if (!id.isEmpty() && !keys.contains(id))
        missing.insert(id);
    return keys.value(id);
}

} // namespace dlo
