// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"

namespace dlo {

//! The first entry of the run whose copy was accepted before \a entry: in its partition, or else in its queue.
QCoro::Task<Result<std::optional<JournalEntry>>> earlierCopy(Journal *journal, const JournalEntry &entry);

} // namespace dlo
