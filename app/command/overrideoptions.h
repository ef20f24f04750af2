// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandpage.h"
#include "redrive/overrides.h"

// The options that make exceptions to the rule of PlanCheck: --allow, --skip, and those that stand for some codes.
namespace dlo::overrideoptions {

[[nodiscard]] CommandOption allow();
[[nodiscard]] std::vector<CommandOption> ofRun(); //!< with allow()
[[nodiscard]] std::vector<CommandOption> ofServerRedrive(); //!< likewise
//! The values were checked when \a arguments were read.
[[nodiscard]] Overrides read(const CommandArguments &arguments);

} // namespace dlo::overrideoptions
