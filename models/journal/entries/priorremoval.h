// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"
#include "journal/verdict.h"

#include <QCoroTask>
#include <QPointer>

#include <optional>

namespace dlo {

class Journal;

//! By which action of this journal's \a letter was last taken out of the dead letters of \a broker (JournalEntry), for
//! certain: replayed, republished and removed, deleted, or in a purge. Nothing: by none. Errors of the journal.
QCoro::Task<Result<std::optional<PriorRemoval>>> priorRemoval(QPointer<Journal> journal, QString broker,
                                                              LetterKey letter);

} // namespace dlo
