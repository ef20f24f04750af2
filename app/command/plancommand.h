// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/command.h"
#include "command/letterfilter.h"
#include "command/samemessage.h"
#include "redrive/preflight/preflightreport.h"
#include "plan/planwriter.h"
#include "session/savedfixesfile.h"

namespace dlo {

//! `plan`: writes a plan file for what a queue has.
class PlanCommand : public Command
{
public:
    using Command::Command;
    [[nodiscard]] static CommandPage page();
    QCoro::Task<ExitCode> run() override;

private:
    [[nodiscard]] std::expected<PlanHead, ExitCode> head();
    [[nodiscard]] std::expected<Change, ExitCode> change();
    QCoro::Task<std::expected<std::vector<DeadLetter>, ExitCode>> letters(Broker *broker, LetterFilter *filter);
    QCoro::Task<std::vector<DeadLetter>> lettersOfFix(Broker *broker, SavedFix fix, std::vector<DeadLetter> candidates);
    [[nodiscard]] ExitCode tellWritten(const PlanWritten &written, const samemessage::Found &same,
                                       const PreflightReport &republished);

    std::optional<SavedFix> m_fix;
    std::vector<DeadLetter> m_listed; //!< without their content
    bool m_lacksSome = false; //!< the broker did not hand out all that were asked for
};

} // namespace dlo
