// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/roundingcheck.h"

#include "brokers/storedpayloads.h"

#include <algorithm>

namespace dlo {

void RoundingCheck::add(const CheckedMessage &message)
{
    if (!message.mayBeRounded)
        return;
    const DeadLetter &letter = message.letter();
    if (const StoredPayloads *source = StoredPayloads::of(broker()); source && source->mayReadStored())
        m_unchecked[{letter.address.partitionId, letter.address.group}].emplace_back(letter.failedAt.value_or(0),
                                                                                     message.row);
    else
        m_rounded.push_back(message.row);
}

//! What is not found out here, the run refuses.
QCoro::Task<bool> RoundingCheck::isExpired(quint32 row)
{
    StoredPayloads *source = StoredPayloads::of(broker());
    if (!source)
        co_return false;
    ++m_lookups;
    const auto isStored = co_await source->isStored(plan().letters[row]);
    if (!isStored)
        m_unchecked.clear();
    co_return !isStored.value_or(true);
}

//! Retention removes the oldest messages of a partition, so one lookup is usually enough.
QCoro::Task<> RoundingCheck::findExpired()
{
    constexpr int mostLookups = 1000;
    while (!m_unchecked.isEmpty() && m_lookups < mostLookups) {
        Failures failures = std::move(*m_unchecked.begin());
        m_unchecked.erase(m_unchecked.cbegin());
        std::ranges::stable_sort(failures, {}, &Failures::value_type::first);
        std::size_t expired = 0;
        for (std::size_t stored = failures.size(), next = 0; expired < stored; next = (expired + stored) / 2) {
            if (co_await isExpired(failures[next].second))
                expired = next + 1;
            else
                stored = next;
        }
        for (std::size_t index = 0; index < expired; ++index)
            m_rounded.push_back(failures[index].second);
    }
}

QCoro::Task<> RoundingCheck::finish()
{
    const std::array searches{findExpired(), findExpired(), findExpired(), findExpired()};
    for (const auto &search : searches)
        co_await search;
    const bool replayIsExact = plan().action == RedriveAction::Republish && can().can(Ability::Replay)
        && can().replayed.of(Trait::Payload).why != FateReason::BrokerReprints;
    if (!m_rounded.empty())
        findings().add(Finding::about(finding::numbersMayBeRounded, std::move(m_rounded))
                           .because(replayIsExact ? tr("A replay keeps the exact numbers.") : QString()));
}

} // namespace dlo
