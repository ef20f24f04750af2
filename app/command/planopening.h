// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "journal/runrecord.h"
#include "redrive/plan/planreader.h"
#include "command/commandpage.h"

namespace dlo {

//! A space and a sentence if \a word, given as a plan file, may have been meant as a queue. Otherwise empty.
[[nodiscard]] QString queueSpellingHint(const QString &word);
//! Reads a plan file, or standard input for "-", on a worker; what is wrong with it has been said (ExitCode::File).
QCoro::Task<std::expected<SavedPlan, ExitCode>> openPlanFile(CommandContext *context, QString file);

//! Why \a what, a file, cannot be used as a plan.
[[nodiscard]] QString planSentence(const QString &what, const PlanFault &fault);

enum class PlanUse : std::uint8_t
{
    Read,
    Run, //!< a read-only connection refuses this without connecting, so it is not bound either
};

//! The broker that \a plan is for, by --connection or --url, or by a saved connection to it. Refused, and said, when
//! those name another one.
QCoro::Task<CommandContext::Opened> openBrokerOf(CommandContext *context, PlanHead plan, PlanUse use = PlanUse::Read);
QCoro::Task<CommandContext::Opened> openBrokerOfRun(CommandContext *context, RunRecord run);

//! Done when the broker can do what \a plan says; otherwise it has been said why not.
[[nodiscard]] ExitCode mayCarryOut(CommandContext &context, const CommandConnection &connection, const PlanHead &plan);

//! --read-anyway for the commands that act on messages.
[[nodiscard]] CommandOption readAnywayOption();

} // namespace dlo
