// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/find/hitmerge.h"

namespace dlo {

//! Merges, groups, sorts and counts the hits of a search. For a worker.
[[nodiscard]] FindResults buildResults(const MergeInput &input);

} // namespace dlo
