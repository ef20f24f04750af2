// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"

namespace dlo {

//! An entry that removed one of several identical messages, or is due to.
struct TwinRemoval
{
    qint64 entry = 0;
    qint64 run = 0;
    EpochMs changedAt = 0;
    bool isDone = false;
    LetterKey letter = {};
};

//! The other entries for messages identical to that of \a entry. \a twinPrefix: Broker::Twins::content.
QCoro::Task<Result<std::vector<TwinRemoval>>> twinRemovals(Journal *journal, const JournalEntry &entry,
                                                           const QString &twinPrefix);

} // namespace dlo
