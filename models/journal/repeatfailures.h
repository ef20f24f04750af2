// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "journal/journalfile.h"

//! Which sent messages are watched, and which failed again. See the functions of Journal.
namespace dlo::repeatfailures {

[[nodiscard]] Result<std::vector<JournalEntry>> followed(JournalFile &file, const QString &broker, EpochMs since,
                                                         FollowedPlace after);
[[nodiscard]] Result<bool> note(JournalFile &file, qint64 id, const LetterKey &letter, EpochMs failedAt, KinshipBy by);
[[nodiscard]] Result<std::optional<JournalEntry>> cameOf(JournalFile &file, const QString &broker,
                                                         const LetterKey &letter);
[[nodiscard]] Result<QHash<LetterKey, LetterKey>> ofRun(JournalFile &file, qint64 run);

} // namespace dlo::repeatfailures
