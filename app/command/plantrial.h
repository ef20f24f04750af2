// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "command/planreport.h"
#include "core/wakeup.h"
#include "plan/savedplan.h"
#include "redrive/preflight/preflight.h"

namespace dlo {

/*! The preflight of a plan on the command line. Read-only connections and locked production do not matter. Once; lives
    until the event loop has ended. */
class PlanTrial : public QObject
{
    Q_OBJECT
public:
    PlanTrial(CommandContext &context, CommandConnection &connection, const SavedPlan &plan);
    ~PlanTrial() override;

    //! The dry run: a line for each letter, the report and the sum.
    QCoro::Task<ExitCode> run();
    //! Before a run: only the warnings. Where it cannot finish, the run still checks each letter by itself.
    QCoro::Task<void> warn();
    [[nodiscard]] const PreflightReport &report() const { return m_trial.report(); }
    [[nodiscard]] HaltReason haltReason() const { return m_trial.haltReason(); }
    [[nodiscard]] const std::optional<Error> &haltError() const { return m_trial.haltError(); }

private:
    QCoro::Task<void> check();
    void onProgress(const QList<qsizetype> &rows);
    void onState();

    CommandContext &m_context;
    Broker *m_broker;
    Change m_change;
    PlanReport m_report;
    Preflight m_trial;
    Wakeup m_over;
    bool m_isOver = false;
};

} // namespace dlo
