// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightcheck.h"
#include "redrive/republishrules.h"
#include "triage/notes/decisionstore.h"

namespace dlo {

//! Finds the messages of a plan that the decisions of \a scope keep waiting, with their notes. Null if none can.
[[nodiscard]] PreflightContext::WaitSource waitsIn(const DecisionStore &store, const DecisionScope &scope,
                                                   const RepublishRules &rules);

} // namespace dlo
