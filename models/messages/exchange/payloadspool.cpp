// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/exchange/payloadspool.h"

#include <QRandomGenerator>
#include <QtEndian>

#include <openssl/evp.h>

#include <memory>

namespace dlo {

PayloadSpool::PayloadSpool()
{
    QRandomGenerator::system()->generate(m_key.begin(), m_key.end());
    m_file.moveToThread(nullptr); // it outlives the worker that fills it
}

//! AES-256-CTR, which is its own inverse. The offset makes each payload's counter unique.
bool PayloadSpool::crypt(QByteArray &bytes, qint64 offset) const
{
    std::array<uchar, 16> counter{};
    qToBigEndian(offset, counter.data());
    const std::unique_ptr<EVP_CIPHER_CTX, void (*)(EVP_CIPHER_CTX *)> context(EVP_CIPHER_CTX_new(),
                                                                              EVP_CIPHER_CTX_free);
    const auto *key = reinterpret_cast<const uchar *>(m_key.data());
    auto *data = reinterpret_cast<uchar *>(bytes.data());
    int size = 0;
    return context && EVP_EncryptInit_ex(context.get(), EVP_aes_256_ctr(), nullptr, key, counter.data()) == 1
        && EVP_EncryptUpdate(context.get(), data, &size, data, int(bytes.size())) == 1 && size == bytes.size();
}

std::optional<PayloadSpool::Place> PayloadSpool::add(QByteArray payload)
{
    const QMutexLocker lock(&m_mutex);
    const Place place{m_size, payload.size()};
    if ((!m_file.isOpen() && !m_file.open()) || !crypt(payload, place.offset) || !m_file.seek(place.offset)
        || m_file.write(payload) != place.size || !m_file.flush())
        return std::nullopt;
    m_size += place.size;
    return place;
}

std::optional<QByteArray> PayloadSpool::read(Place place)
{
    const QMutexLocker lock(&m_mutex);
    QByteArray payload = m_file.seek(place.offset) ? m_file.read(place.size) : QByteArray();
    return payload.size() == place.size && crypt(payload, place.offset) ? std::optional(payload) : std::nullopt;
}

} // namespace dlo
