// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/change.h"
#include "command/command.h"
#include "command/commandcontext.h"

//! --set-header, --replace-header and --remove-header.
namespace dlo::headeroptions {

[[nodiscard]] std::vector<CommandOption> options();
[[nodiscard]] QString firstGiven(const CommandArguments &arguments); //!< empty if there is none
//! \a change, and then the steps of these options.
[[nodiscard]] std::expected<Change, ExitCode> appendedTo(CommandContext &context, const Change &change);

} // namespace dlo::headeroptions
