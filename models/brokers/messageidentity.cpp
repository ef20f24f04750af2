// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/messageidentity.h"
#include "brokers/sha256.h"

#include <QUuid>

namespace dlo {

std::optional<LetterKey> addressOf(const LetterKey &letter)
{
    if (letter.transactionId.isEmpty())
        return std::nullopt;
    return LetterKey{.queue = letter.queue, .partitionId = letter.partitionId, .transactionId = letter.transactionId};
}

bool shareAddress(const LetterKey &one, const LetterKey &other)
{
    return !one.transactionId.isEmpty() && one.transactionId == other.transactionId
        && one.partitionId == other.partitionId && one.queue == other.queue;
}

bool isSameMessage(const DeadLetter &one, const DeadLetter &other)
{
    if (!shareAddress(one.key(), other.key()))
        return false;
    const bool comparable = one.payload.isPresent() && other.payload.isPresent() && one.protection == other.protection
        && one.protection != Protection::Envelope;
    if (comparable && one.payload.view() != other.payload.view())
        return false;
    if (!one.messageId.isEmpty() && !other.messageId.isEmpty())
        return one.messageId == other.messageId;
    // A group gives up on a message once.
    return one.address.group != other.address.group && one.headers == other.headers
        && one.payload.isPresent() == other.payload.isPresent() && one.payload.view() == other.payload.view();
}

std::optional<EpochMs> timeInId(const QString &id)
{
    const QUuid uuid = QUuid::fromString(id);
    if (uuid.isNull() || uuid.data3 >> 12 != 7)
        return std::nullopt;
    return EpochMs(uuid.data1) << 16 | uuid.data2;
}

QByteArray recordIdentity(const DeadLetter &letter, QByteArrayView payload)
{
    const MessageOrigin origin = letter.origin();
    if (!letter.isLogRecord() || origin.partition.isEmpty() || origin.position.isEmpty())
        return {};
    Sha256 hash;
    hash.add(QStringList{origin.queue, origin.partition, origin.position, QString()}.join(u' ').toUtf8());
    hash.add(payload);
    return QByteArray::fromHex(hash.hex().first(32));
}

} // namespace dlo
