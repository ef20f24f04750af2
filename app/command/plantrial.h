// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "redrive/plan/savedplan.h"
#include "redrive/preflight/plancheck.h"

namespace dlo {

/*! The PlanCheck of a plan on the command line. Read-only connections and locked production do not matter. Once; lives
    until the event loop has ended. */
class PlanTrial : public QObject
{
    Q_OBJECT
public:
    PlanTrial(CommandContext &context, CommandConnection &connection, const SavedPlan &plan);

    //! The dry run: a line for each message, the report and the sum.
    QCoro::Task<ExitCode> run();
    //! The check before a run. It prints only its progress.
    QCoro::Task<> check();

    // After check():
    [[nodiscard]] const PlanCheck &result() const { return m_check; }
    //! For a person: what the run would do, without a line for each message.
    QCoro::Task<> showPreview();
    QCoro::Task<> showFindings();
    //! Done unless the run must not start, because the check has not finished or has left out every message. That has
    //! then been reported.
    QCoro::Task<ExitCode> refusal();

    //! Of another plan on the same connection, without output.
    [[nodiscard]] static PlanCheck *makeCheck(CommandContext &context, CommandConnection &connection, RedrivePlan plan,
                                              QObject *parent);

private:
    Preflight *makePreflight(RedrivePlan plan, QObject *parent);
    QCoro::Task<> runCheck(Preflight::Mode mode);
    QCoro::Task<> warn();
    void showNotes();
    [[nodiscard]] PreflightReport readableReport() const;
    [[nodiscard]] bool leavesNothing() const;
    [[nodiscard]] ExitCode failAllLeftOut();

    CommandContext &m_context;
    CommandConnection &m_connection;
    Broker *m_broker;
    Change m_change;
    QList<qsizetype> m_checkedRows; //!< of the latest pass, in the order of the run
    PlanCheck m_check;
};

} // namespace dlo
