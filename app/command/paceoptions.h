// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandpage.h"
#include "plan/savedplan.h"

#include <expected>

namespace dlo::paceoptions {

//! How fast, in which order, when to stop, and what else may be removed.
[[nodiscard]] std::vector<CommandOption> options();
//! \a pace with what \a arguments say otherwise. The error is a sentence.
[[nodiscard]] std::expected<RunOptions, QString> apply(const CommandArguments &arguments, RunOptions pace);
//! The same for the pace and the side effect policy of \a head.
[[nodiscard]] std::expected<void, QString> apply(const CommandArguments &arguments, PlanHead &head);

} // namespace dlo::paceoptions
