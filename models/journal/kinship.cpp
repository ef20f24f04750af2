// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/kinship.h"

#include "journal/journal.h"

namespace dlo::kinship {

const QString &queueOf(const JournalEntry &sending)
{
    return sending.to.queue.isEmpty() ? sending.letter.queue : sending.to.queue;
}

bool failedAfter(EpochMs failedAt, EpochMs sentAt)
{
    return failedAt == 0 || failedAt + clockTolerance >= sentAt;
}

} // namespace dlo::kinship
