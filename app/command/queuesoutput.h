// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "brokers/queueselection.h"

// What the commands that take "[QUEUE …]" share.
namespace dlo {

//! The queues that the command's words select. Warns of those that could not be read.
QCoro::Task<std::expected<QueueSelection, ExitCode>> queuesOfArguments(CommandContext *context,
                                                                       CommandConnection *connection);
//! Done, or NotFound after naming the words that match no queue.
[[nodiscard]] ExitCode reportUnmatched(CommandOutput &out, const QueueSelection &selection);

} // namespace dlo
