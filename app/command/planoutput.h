// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "command/commandpage.h"
#include "command/jsonrecord.h"
#include "redrive/plan/planwriter.h"

namespace dlo {

//! Done unless \a file is "-" and standard output is a terminal, which a message could control.
[[nodiscard]] ExitCode mayWritePlan(CommandOutput &out, const QString &file);
//! Writes \a plan to \a file, or to standard output for "-", as --overwrite and --decrypted say. Reports a failure.
QCoro::Task<std::expected<PlanWritten, ExitCode>> writePlanFile(CommandContext *context, const Broker *broker,
                                                                SavedPlan plan, QString file);
//! The members that the JSON summary of every plan has.
[[nodiscard]] JsonRecord planSummary(const QString &file, const PlanWritten &written);
//! "Wrote \a messages to …", or \a summary: on standard output, unless the plan went there.
void tellPlanWritten(CommandOutput &out, const QString &file, const QString &messages, JsonRecord summary);

//! The options that writePushPlan() reads.
[[nodiscard]] std::vector<CommandOption> pushPlanOptions();
//! Writes a plan that publishes the letters of \a plan on \a connection, and reports the result.
QCoro::Task<ExitCode> writePushPlan(CommandContext *context, const CommandConnection *connection, SavedPlan plan,
                                    QString file);

} // namespace dlo
