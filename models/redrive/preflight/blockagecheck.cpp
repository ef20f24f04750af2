// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/blockagecheck.h"

#include "brokers/brokerregistry.h"

namespace dlo {

void BlockageCheck::add(const CheckedMessage &message)
{
    const std::vector<Blockage> &blockages = context().blockages;
    if (blockages.empty() || !message.isSent())
        return;
    if (m_byPartition.isEmpty()) {
        for (std::size_t at = 0; at < blockages.size(); ++at)
            m_byPartition[{blockages[at].queue, blockages[at].partition}].append(at);
    }
    // In its own queue, a copy is meant only for the group that failed it.
    const DeadLetter &letter = message.letter();
    const QString group = letter.home().queue == message.queue() ? letter.failedGroup() : QString();
    for (const auto blocked = m_byPartition.value({message.queue(), message.verdict.to.partition});
         const std::size_t at : blocked) {
        if (group.isEmpty() || group == blockages[at].group)
            m_rows[at].push_back(message.row);
    }
}

QCoro::Task<> BlockageCheck::finish()
{
    for (const auto &[at, rows] : m_rows.asKeyValueRange()) {
        const Blockage &blockage = context().blockages[at];
        findings().add(
            Finding::about(finding::blockedPartition, rows, {groupDisplayName(blockage.group), blockage.partition}));
    }
    co_return;
}

} // namespace dlo
