// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"

namespace dlo {

//! Its dead letter left the DLQ while its copy was being sent, so somebody else may have sent the message too.
[[nodiscard]] inline bool mayHaveArrivedTwice(const JournalEntry &entry)
{
    return entry.action != RedriveAction::Remove && verdictCodeOf(entry.note) == VerdictCode::GoneMeanwhile;
}

//! The same as an SQL condition on the table of entries. The index possible_duplicates has these rows.
inline constexpr QLatin1StringView isPossibleDuplicateRow{"(note='gone-meanwhile' AND action<>'remove')"};

} // namespace dlo
