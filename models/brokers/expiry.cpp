// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/expiry.h"

#include <algorithm>

namespace dlo {

namespace {

//! Whatever its unit, no retention is longer: keeps the milliseconds of it far from where they overflow.
constexpr qint64 longestSeconds = qint64(100) * 366 * 24 * 3600;

std::optional<bool> olderThan(const DeadLetter &letter, std::optional<qint64> retentionSeconds, EpochMs now)
{
    if (!letter.enqueuedAt || !retentionSeconds || *retentionSeconds < 0)
        return std::nullopt;
    const qint64 retention = std::min(*retentionSeconds, longestSeconds) * 1000;
    // Subtracted from a time that is known to be sane: what a server calls a time may be any number.
    return *letter.enqueuedAt < now - retention;
}

} // namespace

ExpiryCounter::ExpiryCounter(std::span<const Queue> queues, std::optional<QString> destination)
    : m_destination(std::move(destination))
{
    for (const auto &queue : queues)
        m_retentions.insert(queue.name, queue.retentionSeconds);
}

void ExpiryCounter::add(const DeadLetter &letter, EpochMs now)
{
    const auto expires = olderThan(letter, m_retentions.value(m_destination.value_or(letter.sourceQueue)), now);
    ++m_count.letters;
    m_count.unknown += expires ? 0 : 1;
    m_count.expiring += expires.value_or(false) ? 1 : 0;
}

} // namespace dlo
