// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "watch/tallyremoval.h"

namespace dlo {

void tallyRemoval(DepthTally &tally, const Verdict &verdict, EpochMs now)
{
    // Not every broker says of a replay that it took the row away.
    const bool isReplayed = verdict.action == RedriveAction::Replay && verdict.outcome == Outcome::Done;
    if (!verdict.removed && !(isReplayed && verdict.letterGone))
        return;
    const LetterKey &letter = verdict.letter;
    if (verdict.action == RedriveAction::Purge) {
        const qint64 rows = verdict.rowsRemoved.value_or(0);
        tally.removed(now, {letter.queue, {}}, rows, 0);
        if (!letter.group.isEmpty())
            tally.removed(now, {letter.queue, letter.group}, rows, 0);
        return;
    }
    // Letters of other groups that went with it were not sent back by themselves.
    const qint64 redriven = verdict.action == RedriveAction::Remove ? 0 : 1;
    const qint64 others = verdict.takesOthers ? verdict.otherGroups.size() : 0;
    tally.removed(now, {letter.queue, {}}, verdict.rowsRemoved.value_or(1 + others), redriven);
    tally.removed(now, {letter.queue, letter.group}, 1, redriven);
    if (others > 0 && verdict.rowsRemoved.value_or(1 + others) > 1) {
        for (const QString &group : verdict.otherGroups)
            tally.removed(now, {letter.queue, group}, 1, 0);
    }
}

} // namespace dlo
