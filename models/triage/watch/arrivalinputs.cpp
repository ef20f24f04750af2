// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/watch/arrivalinputs.h"

#include "session/session.h"

namespace dlo {

std::vector<OwnRemoval> removalsOf(const Verdict &verdict)
{
    if (!verdict.removed)
        return {};
    const LetterKey &letter = verdict.letter;
    const bool purges = verdict.action == RedriveAction::Purge;
    const qint64 redriven = purges || verdict.action == RedriveAction::Remove ? 0 : 1;
    const QStringList others = verdict.takesOthers ? verdict.otherGroups : QStringList();
    const qint64 rows = verdict.rowsRemoved.value_or(purges ? 0 : 1 + others.size());
    std::vector<OwnRemoval> removals{{{letter.queue, {}}, rows, redriven}};
    if (!letter.group.isEmpty())
        removals.push_back({{letter.queue, letter.group}, purges ? rows : 1, redriven});
    for (const QString &group : others) {
        if (!group.isEmpty() && rows > others.size()) // otherwise some had gone before
            removals.push_back({{letter.queue, group}, 1, 0});
    }
    return removals;
}

DepthPoll latestPoll(Session &session, EpochMs now)
{
    const DepthSampler &sampler = session.depth();
    DepthPoll poll{.at = now,
                   .gapLimit = sampler.gapLimit(),
                   .duration = sampler.duration(),
                   .lag = EpochMs(1000) * session.info().capabilities.depthLagSeconds,
                   .isActing = session.actionsInFlight() > 0};
    for (const DepthReading &reading : sampler.readings()) {
        if (sampler.isCarriedOver(reading.queue))
            poll.skipped.insert(reading.queue);
    }
    return poll;
}

} // namespace dlo
