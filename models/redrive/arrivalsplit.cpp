// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/arrivalsplit.h"

#include "journal/outcometable.h"

namespace dlo {

QString loggedId(const JournalEntry &entry, const DeadLetter &original, const Capabilities &can)
{
    if (can.pushed.of(Trait::MessageId).fate == Fate::Kept && !original.messageId.isEmpty())
        return original.messageId;
    return entry.newTransactionId.isEmpty() ? original.name() : entry.newTransactionId;
}

std::optional<ArrivalSplit> ArrivalSplit::at(const JournalEntry &last, std::span<const JournalEntry> unfinished,
                                             const Capabilities &can)
{
    const bool publishes = last.action == RedriveAction::Republish || last.action == RedriveAction::Push;
    if (!can.pushed.keepsOrder || !publishes || last.run == 0 || (can.numbersPartitions && last.to.partition.isEmpty()))
        return std::nullopt;
    ArrivalSplit split;
    for (const JournalEntry &entry : unfinished) {
        if (entry.run != last.run || entry.to != last.to || entry.letter.queue != last.letter.queue
            || entry.letter.partitionId != last.letter.partitionId)
            continue;
        (entry.id <= last.id || isKnownSent(entry) ? split.arrived : split.missing).push_back(entry);
    }
    return split;
}

} // namespace dlo
