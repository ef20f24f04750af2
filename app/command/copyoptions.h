// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "command/commandpage.h"
#include "plan/savedplan.h"

// The options that set PlanHead::copy.
namespace dlo::copyoptions {

[[nodiscard]] std::vector<CommandOption> options();

//! Fails if the action or the broker has no use for an option that is given.
[[nodiscard]] ExitCode apply(CommandContext &context, const Capabilities &can, PlanHead &head);

} // namespace dlo::copyoptions
