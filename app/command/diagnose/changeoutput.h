// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "command/diagnose/diagnosisreport.h"

// --write-change. Without that option these do nothing. Unless they return Done, the reason has been reported.
namespace dlo::changeoutput {

[[nodiscard]] ExitCode checkFile(CommandContext &context);
//! Writes the only fix of \a report, and prints the `plan` command for it. \a filter: that the messages were read with.
[[nodiscard]] ExitCode write(CommandContext &context, const DiagnosisReport &report, const QString &filter);

} // namespace dlo::changeoutput
