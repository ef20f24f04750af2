// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/verification/originalsightings.h"

#include "brokers/brokerclock.h"

namespace dlo {

void OriginalSightings::watch(RedriveId redrive, const JournalEntry &entry, const BrokerClock &clock)
{
    if (entry.step == Step::Done && entry.action == RedriveAction::Republish && entry.removesOriginal)
        m_deleted.insert(entry.letter, {redrive, entry.changedAt, clock.fromLocal(entry.changedAt)});
}

void OriginalSightings::visit(const DeadLetter &letter)
{
    if (m_deleted.isEmpty() || !letter.handling.isOpen())
        return;
    const auto deleted = m_deleted.constFind(letter.key());
    if (deleted == m_deleted.cend() || !repeatmatch::failedBefore(letter.failureTime(), deleted->atByBroker))
        return;
    Seen &seen = m_seen[deleted->redrive];
    if (seen.queue.isEmpty() || deleted->at < seen.deletedAt)
        seen = {letter.address.queue, deleted->at};
}

void OriginalSightings::noteListedAt(EpochMs time)
{
    std::erase_if(m_seen, [time](const auto &each) { return each.second.deletedAt >= time; });
}

QString OriginalSightings::queueOf(RedriveId redrive) const
{
    const auto seen = m_seen.find(redrive);
    return seen == m_seen.end() ? QString() : seen->second.queue;
}

} // namespace dlo
