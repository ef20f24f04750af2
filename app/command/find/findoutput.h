// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/exitcode.h"

namespace dlo {

class CommandContext;
class MessageFinder;

//! Prints the rows of a finished search, and says on standard error what it has left out.
[[nodiscard]] ExitCode printSearch(CommandContext &context, const MessageFinder &finder);

} // namespace dlo
