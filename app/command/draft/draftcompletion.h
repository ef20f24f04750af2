// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "redrive/plan/plandraft.h"

namespace dlo {

[[nodiscard]] PlanConnection planConnectionOf(const CommandConnection &connection);
//! PlanDraft::complete(), and then the options for the pace. Reports what the draft has left out or filled in.
QCoro::Task<> completeDraft(CommandContext *context, Broker *broker, PlanDraft *draft);
//! Selected dead letters of a message that another one is of, unless that has no effect on the action.
[[nodiscard]] qsizetype repeatedMessages(const PlanDraft &draft);
//! Refuses a change after its messages were found to name several schemas. Call it once all were decoded.
[[nodiscard]] ExitCode checkSchemaIds(CommandOutput &out, const SavedPlan &plan, const Broker *broker);
//! Says so if the draft keeps the originals although the user has not asked for that.
void noteKeptOriginals(CommandOutput &out, const PlanDraft &draft);

} // namespace dlo
