// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/messageidentity.h"
#include "brokers/sha256.h"

/*! The original record of a Kafka dead letter, as its redrive ID names it: "<partition>.<offset>.<timestamp>.<value>".
    Partition and value are hashes; an unknown timestamp is empty. Consecutive offsets share a page of the ID index. */
namespace dlo::recordorigin {

//! Empty if the position is unknown.
inline QString nameOf(const DeadLetter &letter, QByteArrayView payload)
{
    const QByteArray value = recordIdentity(letter, payload);
    if (value.isEmpty())
        return {};
    const MessageOrigin from = letter.origin();
    return QString::fromLatin1(Sha256::hexOf(QString(from.queue + u' ' + from.partition).toUtf8()).first(12) + '.'
                               + QByteArray::number(from.position.toLongLong()) + '.'
                               + (letter.enqueuedAt > 0 ? QByteArray::number(*letter.enqueuedAt) : QByteArray()) + '.'
                               + value.first(4).toHex());
}

//! The part of a redrive ID up to and including the offset.
inline QString positionOf(const QString &id)
{
    return id.section(u'.', 0, 1) + u'.';
}

/*! For two redrive IDs with one position: has a recreated topic used it again? A different value alone is no proof,
    because a consumer may have rewritten it. False for IDs of any other form. */
inline bool areDifferentRecords(const QString &one, const QString &other)
{
    const auto timeOf = [](const QString &id) { return id.section(u'.', 2, 2); };
    const auto valueOf = [](const QString &id) { return id.section(u'.', 3).section(u'-', 0, 0); };
    return !timeOf(one).isEmpty() && !timeOf(other).isEmpty() && timeOf(one) != timeOf(other)
        && valueOf(one) != valueOf(other);
}

} // namespace dlo::recordorigin
