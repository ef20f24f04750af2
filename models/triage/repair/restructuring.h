// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/fixstep.h"
#include "triage/repair/editdifference.h"

namespace dlo {

/*! One step that brings the structure of \a before closer to that of \a after: it renames, moves, wraps or unwraps a
    value. Its places have array indexes. Pure; for a worker. */
[[nodiscard]] std::optional<FixStep> nextRestructuring(const JsonIndex &before, const JsonIndex &after,
                                                       const std::vector<EditDifference> &differences);

} // namespace dlo
