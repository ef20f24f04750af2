// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "core/result.h"
#include "core/secret.h"
#include "storage/statements.h"
#include "redrive/removalguard.h"

#include <QStringList>

/*! The journal's table of dead letters that an open entry's removal will take along. They are on disk before the
   request and move into the trash when the entry closes. On the journal's worker, inside a transaction. */
namespace dlo::pendingremovals {

//! The table, and the index that counts a run's side effects.
[[nodiscard]] QStringList create();
[[nodiscard]] Result<void> add(Statements &statements, qint64 entry, const TakenAlong &row, const Secret &key);
//! \a removed: the removal took place, or may have. Otherwise the letters are forgotten.
[[nodiscard]] Result<void> close(Statements &statements, qint64 entry, bool removed);

} // namespace dlo::pendingremovals
