// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "command/commandpage.h"
#include "redrive/plan/savedplan.h"

#include <QHash>
#include <QSet>

namespace dlo {

/*! --whole-groups. A FIFO queue shows only the first messages of a group, so the later ones are planned after those
 * have been redriven. */
class GroupContinuation
{
public:
    explicit GroupContinuation(const SavedPlan &plan);

    [[nodiscard]] static CommandOption option();
    //! Unless Done, it has reported why the plan cannot continue.
    [[nodiscard]] static ExitCode check(CommandContext &context, const Capabilities &can, const SavedPlan &plan);

    //! After all messages of a plan are done. \a copies: their new IDs. The result has no messages at the end.
    QCoro::Task<std::expected<SavedPlan, ExitCode>> next(CommandContext *context, Broker *broker, QSet<QString> copies);

    //! \a code is that of the last run or of next().
    void reportEnd(CommandOutput &out, ExitCode code) const;

private:
    void notePlanned(const DeadLetter &letter);

    PlanHead m_head;
    QString m_queue;
    QHash<QString, QString> m_lastSequences; //!< by group
    QSet<QString> m_copies;
    qsizetype m_planned = 0;
    qsizetype m_groupsLeft = 0; //!< ended before their last message
};

} // namespace dlo
