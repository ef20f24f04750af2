// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/trash/trashquery.h"

using namespace Qt::StringLiterals;

namespace dlo {

std::optional<TrashFate> fateOf(const JournalEntry &entry)
{
    const bool open = entry.step == Step::Removing || entry.step == Step::Unknown;
    const bool done = entry.step == Step::Done;
    if (wasTakenAlong(entry))
        return TrashFate::Removed;
    switch (entry.action) {
    case RedriveAction::Remove:
        if (done || open)
            return done ? TrashFate::Removed : TrashFate::MayBeRemoved;
        break;
    case RedriveAction::Republish: // an unknown push was not followed by a removal
        if ((entry.step == Step::Unknown || entry.step == Step::Gone)
            && verdictCodeOf(entry.note) == VerdictCode::SavedCopy)
            return TrashFate::Removed; // though not by us
        if (entry.removesOriginal && (done || entry.step == Step::Removing))
            return done ? TrashFate::Removed : TrashFate::MayBeRemoved;
        break;
    case RedriveAction::Replay:
        if (done)
            return TrashFate::Moved;
        if (open || (entry.step == Step::Gone && entry.note == "gone-unproven"_L1))
            return TrashFate::MayBeMoved;
        break;
    case RedriveAction::Push:
    case RedriveAction::Purge: // keep no letter
    case RedriveAction::MoveAll:
        break;
    }
    return std::nullopt;
}

} // namespace dlo
