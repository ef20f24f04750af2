// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "journal/journalfile.h"
#include "journal/trash/trashkey.h"

/*! The journal's table of dead letters that an open entry's removal will take along. They are on disk before the
   request and move into the trash when the entry closes. On the journal's worker, inside a transaction. */
namespace dlo::pendingremovals {

//! See Journal::prepareRemoval(). With a null \a writeKey, decrypted payloads are left out.
[[nodiscard]] Result<void> prepare(JournalFile &file, qint64 entry, const std::vector<TakenAlong> &takenAlong,
                                   const TrashKey &writeKey);
[[nodiscard]] Result<DueRemovals> due(JournalFile &file, const QString &broker, qint64 entry, const QStringList &keys);
//! \a removed: the removal took place, or may have. Otherwise the letters are forgotten.
[[nodiscard]] Result<void> close(JournalFile &file, qint64 entry, bool removed);

} // namespace dlo::pendingremovals
