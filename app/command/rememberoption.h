// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/command.h"
#include "command/planexecution.h"
#include "triage/decisions/reviewedcauses.h"
#include "redrive/plan/plandraft.h"

namespace dlo {

class PlanCheck;

//! --remember. Errors have been reported when they are returned.
class RememberOption
{
public:
    explicit RememberOption(CommandContext &context)
        : m_context(context)
    { }

    [[nodiscard]] static std::vector<CommandOption> options();
    [[nodiscard]] ExitCode checkUsage() const;
    //! Before the run: refuses a plan that cannot be remembered, and says what the decision covers.
    QCoro::Task<ExitCode> prepare(CommandConnection *connection, PlanDraft draft, ReviewedMessages messages);
    void record(qint64 run, const PlanCheck &check);
    QCoro::Task<ExitCode> result(); //!< of record(), once that is on disk

private:
    CommandContext &m_context;
    CommandConnection *m_connection = nullptr; //!< null unless something is to be recorded
    ReviewedCauses m_causes;
    PlanHead m_head;
};

} // namespace dlo
