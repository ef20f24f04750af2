// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "journal/journalfile.h"
#include "journal/trash/trashkey.h"

//! The life of an entry, from its claim to its last step. See the functions of Journal.
namespace dlo::entrywriter {

// Inside a transaction:
[[nodiscard]] Journal::BatchResult claimAll(JournalFile &file, const std::vector<EntryClaim> &claims,
                                            const TrashWriteKeys &writeKeys);
[[nodiscard]] Journal::BatchResult updateAll(JournalFile &file, const std::vector<EntryUpdate> &updates);
//! Releases the entries whose owner is gone: Planned becomes Failed, and Sending becomes Unknown.
[[nodiscard]] Result<void> settleAbandoned(JournalFile &file);

// With a transaction of their own:
[[nodiscard]] Result<JournalEntry> takeOver(JournalFile &file, qint64 id);
[[nodiscard]] Result<std::vector<JournalEntry>> unfinished(JournalFile &file);

} // namespace dlo::entrywriter
