// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "command/commandpage.h"
#include "plan/savedplan.h"

//! --skip CODE: leaves the messages that a warning is about in the DLQ.
namespace dlo::skipoption {

[[nodiscard]] CommandOption option();
[[nodiscard]] ExitCode checkUsage(CommandContext &context);
//! Takes them out of \a plan. Fails if the preflight cannot finish, or if no message is left.
QCoro::Task<ExitCode> apply(CommandContext *context, CommandConnection *connection, SavedPlan *plan);

} // namespace dlo::skipoption
