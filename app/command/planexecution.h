// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "redrive/plan/savedplan.h"

namespace dlo {

class PlanCheck;

//! What `redrive` does with a plan, wherever it comes from. Errors have been reported when they are returned.
class PlanExecution
{
public:
    enum class Mode : std::uint8_t
    {
        DryRun,
        Run,
        Ask, //!< shows the preview, runs it if the person agrees, and waits for the verdict
    };

    PlanExecution(CommandContext &context, CommandConnection &connection, Mode mode)
        : m_context(context)
        , m_connection(connection)
        , m_mode(mode)
    { }

    //! Whether the connection, the broker and the journal allow it. Needs no messages.
    QCoro::Task<ExitCode> checkAllowed(PlanHead head);
    //! Called when a run starts, before anything is sent.
    void setRecorder(std::function<void(qint64 run)> record) { m_record = std::move(record); }
    QCoro::Task<ExitCode> execute(SavedPlan plan);
    //! After execute(): the check that the plan was carried out by. Null if it was not checked.
    [[nodiscard]] const PlanCheck *check() const { return m_check; }
    [[nodiscard]] const QSet<LetterKey> &handled() const { return m_handled; } //!< of a plan that follows decisions

private:
    QCoro::Task<ExitCode> review(SavedPlan *plan, bool asks);
    QCoro::Task<bool> askOverrides(SavedPlan *plan, QSet<QString> *asked);
    QCoro::Task<ExitCode> ask(const SavedPlan *plan);
    QCoro::Task<ExitCode> run(SavedPlan plan);
    QCoro::Task<ExitCode> awaitVerdicts(QList<qint64> runs);

    CommandContext &m_context;
    CommandConnection &m_connection;
    Mode m_mode;
    const PlanCheck *m_check = nullptr; //!< the context keeps it
    QSet<LetterKey> m_handled;
    std::function<void(qint64)> m_record;
};

} // namespace dlo
