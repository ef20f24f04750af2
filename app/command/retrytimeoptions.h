// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "command/commandpage.h"

namespace dlo::retrytimeoptions {

//! --retry-time of the commands that verify. CommandContext::open() applies it.
[[nodiscard]] std::vector<CommandOption> forOneCall();
[[nodiscard]] std::vector<CommandOption> forMark();
//! Saves, clears or prints the retry time of the queue in the arguments of `mark`.
QCoro::Task<ExitCode> mark(CommandContext *context, ConnectionProfile profile);

} // namespace dlo::retrytimeoptions
