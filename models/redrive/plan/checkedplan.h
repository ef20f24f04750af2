// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plan/runkeeper.h"

// What becomes of a plan after its PlanCheck has finished.
namespace dlo {

class PlanCheck;

//! To be run: without the messages that are left out.
[[nodiscard]] SavedPlan planAfter(const PlanCheck &check, SavedPlan plan);
//! The same for a resumed run, in which they count as not started.
[[nodiscard]] RunKeeper::Rest restAfter(const PlanCheck &check, RunKeeper::Rest rest);
//! To be saved. Its run checks again, so it loses only the messages whose harm that check could not see.
[[nodiscard]] SavedPlan storedAfter(const PlanCheck &check, SavedPlan plan, const Capabilities &can);

} // namespace dlo
