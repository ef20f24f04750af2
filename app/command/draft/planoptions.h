// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "command/commandpage.h"
#include "redrive/plan/editedexport.h"
#include "redrive/plan/planchoices.h"
#include "redrive/plan/savedfix.h"

// The options that fill a PlanDraft. What is wrong with them has been reported when an ExitCode is returned.
namespace dlo::planoptions {

struct Request
{
    PlanChoices choices = {}; //!< without the pace, which needs the defaults of the draft
    std::optional<SavedFix> savedFix = std::nullopt;
    std::optional<EditedExport> edited = std::nullopt;
};

//! Which messages, and what is done to them. A plan file has these already.
[[nodiscard]] std::vector<CommandOption> ofNewPlan();
//! How the messages are sent. They may also change a plan file.
[[nodiscard]] std::vector<CommandOption> ofRun();

//! Both kinds, before the broker is opened.
[[nodiscard]] std::expected<Request, ExitCode> read(CommandContext &context);
//! ofRun() without the pace.
[[nodiscard]] ExitCode readRunOptions(CommandContext &context, PlanChoices &choices);
//! Fails if the action or the broker has no use for a choice.
[[nodiscard]] ExitCode checkFor(CommandContext &context, const PlanChoices &choices, const Capabilities &can);

} // namespace dlo::planoptions
