// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/trash/trashquery.h"
#include "journal/journalfile.h"

#include <vector>

/*! Emptying the trash, a piece at a time. Payloads, headers and texts go, and are written over in the file; the row
   stays, and with it that the letter was sent, as what, by whom and when: it guards against sending twice. Rows whose
   action is not over are left alone. On the thread of the database, in no transaction. */
namespace dlo::trashemptying {

//! In one transaction; at most some hundred.
[[nodiscard]] Result<EmptiedTrash> empty(JournalFile &file, const std::vector<qint64> &ids);

//! Empties the oldest of the entries up to \a newest that were begun before \a before: at most \a most, and no more
//! than are needed to free \a bytes.
[[nodiscard]] Result<EmptiedTrash> emptyOldest(JournalFile &file, qint64 newest, EpochMs before, qint64 bytes,
                                               int most);

/*! Gives back to the file system what the file does not need any more; true: there is more to give back. A file that
   was not made for that (of an earlier version) is written anew when little is left in it; otherwise its room is kept
   for what comes. */
[[nodiscard]] Result<bool> giveBack(JournalFile &file);

} // namespace dlo::trashemptying
