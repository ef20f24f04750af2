// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "app/command/commandpage.h"
#include "app/command/exitcode.h"
#include "payload/fix/change.h"

namespace dlo {

class CommandContext;

// The options for changes with a value for each message. Errors have been reported.

[[nodiscard]] std::vector<CommandOption> lookupFieldOptions(); //!< --match and --set
[[nodiscard]] std::vector<CommandOption> valueOptions();
//! Refuses options that lack their --lookup or --convert.
[[nodiscard]] ExitCode checkValueOptions(CommandContext &context);
[[nodiscard]] std::expected<step::Lookup, ExitCode> readLookupFields(CommandContext &context);
[[nodiscard]] std::expected<Change, ExitCode> readLookup(CommandContext &context);
//! \a change, followed by a step for each --convert.
[[nodiscard]] std::expected<Change, ExitCode> withConversions(CommandContext &context, const Change &change);

} // namespace dlo
