// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/arrivalsplit.h"

#include "journal/outcometable.h"
#include "journal/runtable.h"

namespace dlo {

QString loggedId(const JournalEntry &entry, const DeadLetter &original, const Capabilities &can)
{
    if (can.pushed.of(Trait::MessageId).fate == Fate::Kept && !original.messageId.isEmpty())
        return original.messageId;
    return entry.newTransactionId.isEmpty() ? original.name() : entry.newTransactionId;
}

bool ArrivalSplit::isPossible(const JournalEntry &entry, const Capabilities &can)
{
    const bool publishes = entry.action == RedriveAction::Republish || entry.action == RedriveAction::Push;
    return can.pushed.keepsOrder && publishes && entry.run != 0
        && !(can.numbersPartitions && entry.to.partition.isEmpty());
}

QCoro::Task<Result<std::optional<ArrivalSplit>>> ArrivalSplit::at(Journal *journal, JournalEntry last,
                                                                  std::vector<JournalEntry> unfinished,
                                                                  Capabilities can)
{
    if (!isPossible(last, can))
        co_return std::nullopt;
    const auto found = co_await runtable::stretchAround(journal, last);
    if (!found)
        co_return fail(found.error());
    const std::optional<runtable::Stretch> stretch = *found;
    if (!stretch)
        co_return std::nullopt;
    ArrivalSplit split;
    for (const JournalEntry &entry : unfinished) {
        if (entry.run != last.run || entry.to != last.to || entry.letter.queue != last.letter.queue
            || entry.letter.partitionId != last.letter.partitionId)
            continue;
        if (isKnownSent(entry))
            split.arrived.push_back(entry);
        else if (entry.id > stretch->after && entry.id < stretch->before)
            (entry.id <= last.id ? split.arrived : split.missing).push_back(entry);
    }
    co_return split;
}

} // namespace dlo
