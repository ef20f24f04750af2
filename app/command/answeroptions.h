// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandpage.h"
#include "brokers/queueanswers.h"
#include "command/commandcontext.h"

// QueueAnswers on the command line.
namespace dlo::answeroptions {

[[nodiscard]] std::vector<CommandOption> forMark();
[[nodiscard]] bool areGiven(const CommandArguments &arguments);
//! `mark` with one of forMark().
QCoro::Task<ExitCode> mark(CommandContext *context, ConnectionProfile profile);
//! The `mark` command that makes \a finding harmless for good; empty if there is none.
[[nodiscard]] QString commandFor(const Finding &finding);
//! Saves the answers that \a findings need. A connection that is not saved keeps them until the command ends.
void save(CommandContext &context, const CommandConnection &connection, const std::vector<Finding> &findings);

} // namespace dlo::answeroptions
