// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "command/planreport.h"
#include "command/preflightoutput.h"
#include "command/progressline.h"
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
    //! The rows that the findings with \a codes are about. Prints nothing but an error.
    QCoro::Task<std::expected<QSet<quint32>, ExitCode>> rowsOf(QStringList codes);

    //! Before a run: the preflight for RunLauncher::launchAfter(), whose progress is shown until showFindings().
    [[nodiscard]] Preflight *begin();
    QCoro::Task<> showFindings(preflightoutput::Skipping skipping);
    //! After that: Done unless the run must not start, which has been reported.
    [[nodiscard]] ExitCode refusal(bool needsConfirmation);
    //! For a person: what the run would do, without a line for each message.
    QCoro::Task<> showPreview();
    //! The whole preflight, as for a run.
    QCoro::Task<> check();
    [[nodiscard]] const Preflight &preflight() const { return m_trial; }

private:
    QCoro::Task<> warn(preflightoutput::Skipping skipping);
    void showNotes();
    [[nodiscard]] PreflightReport readableReport() const;
    void onProgress(const QList<qsizetype> &rows);

    CommandContext &m_context;
    Broker *m_broker;
    Change m_change;
    PlanReport m_report;
    Preflight m_trial;
    std::optional<ProgressLine> m_progress;
};

} // namespace dlo
