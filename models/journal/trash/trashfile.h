// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/trash/trashquery.h"
#include "journal/trash/trashwords.h"
#include "journal/journalfile.h"

#include <QDeadlineTimer>

//! The trash as it lies in the journal's file: a piece of work each, so that what is asked of the file meanwhile has
//! its turn. On the thread of the database.
namespace dlo::trashfile {

//! Letters in entries below \a below (nothing: from the newest), at most \a most, until \a until.
[[nodiscard]] Result<TrashPage> page(JournalFile &file, const TrashQuery &query, const TrashWords &words,
                                     std::optional<qint64> below, qsizetype most, const QDeadlineTimer &until);

//! Where counting goes on.
struct Place
{
    EpochMs at = 0;
    qint64 id = 0;
    bool isEnd = false;
};
//! Adds to \a survey what comes after \a place, until \a until.
[[nodiscard]] Result<Place> count(JournalFile &file, Place place, TrashSurvey &survey, const QDeadlineTimer &until);

//! Of a value of journalrow::PayloadKept.
[[nodiscard]] TrashKept keptOf(int kept);

} // namespace dlo::trashfile
