// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "depth/failurehistory.h"
#include "letters/groups/lettergroups.h"

namespace dlo {

class Session;

//! The rows of the causes table for \a history, which is that of \a queue (empty: of all queues). GUI thread.
[[nodiscard]] LetterGroups indexedCauses(const Session &session, const QString &queue, const FailureHistory &history);

} // namespace dlo
