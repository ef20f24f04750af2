// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "command/planreport.h"
#include "base/core/wakeup.h"
#include "redrive/plan/runlauncher.h"
#include "redrive/redriverunner.h"
#include "command/commandcontext.h"

#include <QTimer>

#include <memory>

namespace dlo {

/*! Carries out a plan from the command line: a line for each letter as it ends, progress on standard error, a sum at
   the end, and the journal's row for the whole. A signal, or a reader that has gone, stops it as the window's button
   does: nothing new is sent, and what was pushed is still removed. Once; lives until the event loop has ended. */
class PlanRun : public QObject
{
    Q_OBJECT
public:
    //! \a check: of \a plan, finished. Only the messages that it leaves are sent.
    PlanRun(CommandContext &context, CommandConnection &connection, const PlanCheck &check, const SavedPlan &plan);
    //! What is left of a run, as RunKeeper::take() gave it.
    PlanRun(CommandContext &context, CommandConnection &connection, const PlanCheck &check,
            const RunKeeper::Rest &rest);

    void setAttended(); //!< a person watches, and then waits for the verdict
    void setRecorder(std::function<void(qint64 run)> record) { m_launcher->setRecorder(std::move(record)); }
    QCoro::Task<ExitCode> run();
    [[nodiscard]] qint64 id() const { return m_runner->run(); }
    [[nodiscard]] bool hasSent() const;
    [[nodiscard]] bool hasRest() const { return m_launcher->keeper().hasRest(); }
    [[nodiscard]] QSet<LetterKey> handled() const; //!< after run(): the messages that have left the DLQ
    [[nodiscard]] QSet<QString> copyIds() const; //!< after run(): the message IDs of the copies

private:
    RedriveRunner *makeRunner(RedrivePlan plan);
    ExitCode notLaunched(const Error &error);
    void onProgress(const QList<qsizetype> &rows);
    void reportProgress();
    void noteWaiting(const QString &text);
    QCoro::Task<bool> warnOfFailedCopies(); //!< false if none is known
    [[nodiscard]] bool isWaiting() const;
    [[nodiscard]] QString waitingText() const;
    [[nodiscard]] QString haltDetails() const;
    void printNextSteps();
    void onState();
    [[nodiscard]] RedriveCounts counts() const; //!< of the whole plan, without what is left out

    CommandContext &m_context;
    CommandConnection &m_connection;
    const PlanCheck &m_check;
    std::unique_ptr<RedriveRunner> m_runner;
    RunLauncher *m_launcher = nullptr; //!< the runner's
    PlanReport m_report;
    QTimer m_progress;
    Wakeup m_over;
    bool m_isAttended = false;
    bool m_hasKeptIds = false; //!< among the copies that failed again
    bool m_isOver = false;
    bool m_hasNotedThrottling = false;
};

} // namespace dlo
