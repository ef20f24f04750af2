// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plan/savedfix.h"
#include "triage/sharing/filebroker.h"

namespace dlo {

//! The fixes in an incident file, for its own messages. \a file may be null.
[[nodiscard]] inline std::vector<SavedFix> fixesIn(const FileBroker *file)
{
    std::vector<SavedFix> fixes;
    if (!file)
        return fixes;
    for (const IncidentCause &cause : file->summary().incident.causes) {
        for (const IncidentFix &fix : cause.fixes)
            fixes.push_back({fix.name, cause.queue, cause.cause, fix.change});
    }
    return fixes;
}

} // namespace dlo
