// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/repeatmatch.h"

#include "journal/journal.h"

namespace dlo::repeatmatch {

const QString &destinationOf(const JournalEntry &sent)
{
    return sent.to.queue.isEmpty() ? sent.letter.queue : sent.to.queue;
}

bool failedAfter(EpochMs failedAt, EpochMs sentAt)
{
    return failedAt == 0 || failedAt + clockTolerance >= sentAt;
}

bool mayBeFailureOf(const JournalEntry &sent, EpochMs failedAt)
{
    const EpochMs recorded = sent.diedAgainAt.value_or(0);
    return failedAfter(failedAt, recorded > 0 ? std::min(recorded, sent.at) : sent.at);
}

} // namespace dlo::repeatmatch
