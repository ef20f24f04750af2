// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/expiry.h"

#include <QHash>

#include <algorithm>

namespace dlo {

namespace {

//! Whatever its unit, no retention is longer: keeps the milliseconds of it far from where they overflow.
constexpr qint64 longestSeconds = qint64(100) * 366 * 24 * 3600;

QString targetOf(const DeadLetter &letter, const std::optional<QString> &destination)
{
    return destination ? *destination : letter.sourceQueue;
}

std::optional<bool> olderThan(const DeadLetter &letter, std::optional<qint64> retentionSeconds, EpochMs now)
{
    if (!letter.enqueuedAt || !retentionSeconds || *retentionSeconds < 0)
        return std::nullopt;
    const qint64 retention = std::min(*retentionSeconds, longestSeconds) * 1000;
    // Subtracted from a time that is known to be sane: what a server calls a time may be any number.
    return *letter.enqueuedAt < now - retention;
}

} // namespace

std::optional<bool> expiresOnArrival(const DeadLetter &letter, std::span<const Queue> queues,
                                     const std::optional<QString> &destination, EpochMs now)
{
    const auto queue = std::ranges::find(queues, targetOf(letter, destination), &Queue::name);
    if (queue == queues.end())
        return std::nullopt;
    return olderThan(letter, queue->retentionSeconds, now);
}

ExpiryCount countExpiring(std::span<const DeadLetter> letters, std::span<const Queue> queues,
                          const std::optional<QString> &destination, EpochMs now)
{
    QHash<QString, std::optional<qint64>> retentions;
    for (const auto &queue : queues)
        retentions.insert(queue.name, queue.retentionSeconds);
    ExpiryCount count;
    for (const auto &letter : letters) {
        ++count.letters;
        const auto expires = olderThan(letter, retentions.value(targetOf(letter, destination)), now);
        count.unknown += expires ? 0 : 1;
        count.expiring += expires.value_or(false) ? 1 : 0;
    }
    return count;
}

} // namespace dlo
