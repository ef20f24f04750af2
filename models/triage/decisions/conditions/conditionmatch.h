// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/decisions/conditions/conditionkey.h"
#include "triage/decisions/conditions/messagevalues.h"
#include "triage/notes/conditions.h"

namespace dlo {

//! False for every message if \a conditions have hashes of another \a key. Pure; any thread.
[[nodiscard]] bool meetsConditions(const MessageValues &message, const Conditions &conditions, const ConditionKey &key);

} // namespace dlo
