// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/trash/trashkey.h"
#include "journal/trash/trashquery.h"
#include "journal/journalfile.h"

#include <QDeadlineTimer>

//! The trash as it lies in the journal's file: a piece of work each, so that what is asked of the file meanwhile has
//! its turn. On the thread of the database.
namespace dlo::trashfile {

inline constexpr qsizetype maxPageBytes = 4 << 20;

//! The SQL condition for the entries in \a scope.
[[nodiscard]] QString conditionOf(HistoryScope scope);

//! Does not apply TrashQuery::words. Letters in entries below \a below (nothing: from the newest), at most \a most,
//! until \a until.
[[nodiscard]] Result<TrashPage> page(JournalFile &file, TrashKeyring &keyring, const TrashQuery &query,
                                     bool withPayloads, std::optional<qint64> below, qsizetype most,
                                     const QDeadlineTimer &until);

//! See JournalArchive::entry().
[[nodiscard]] Result<TrashedLetter> entry(JournalFile &file, TrashKeyring &keyring, qint64 id);

//! Where counting goes on.
struct Place
{
    EpochMs at = 0;
    qint64 id = 0;
    bool isEnd = false;
};
//! Adds to \a survey what comes after \a place, until \a until.
[[nodiscard]] Result<Place> count(JournalFile &file, Place place, TrashSurvey &survey, const QDeadlineTimer &until);

//! Of a value of journalrow::PayloadKept. \a hasKey: TrashKeyring::find() has the row's key_id.
[[nodiscard]] TrashKept keptOf(int kept, bool hasKey);

} // namespace dlo::trashfile
