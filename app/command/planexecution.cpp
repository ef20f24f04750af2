// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/planexecution.h"

#include "command/counted.h"
#include "command/draft/draftcompletion.h"
#include "command/groupcontinuation.h"
#include "command/planopening.h"
#include "command/planrun.h"
#include "command/repeatedoptions.h"
#include "command/skipoption.h"
#include "command/verifycommand.h"
#include "journal/journal.h"
#include "views/text/sentences.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString questionOf(const PlanHead &head, const PreflightReport &report, const ConnectionProfile &profile)
{
    const bool marks = report.settlement == Settlement::MarkHandled;
    QString messages = counted(report.ready() - report.withOthers.matched(), u"message", u"messages");
    if (report.withOthers.matched() > 0)
        messages += u" (%1 dead letters)"_s.arg(report.ready());
    QString action
        = u"Republish %1 and %2"_s.arg(messages,
                                       !removesLetter(head.action, head.removeOriginal) ? u"keep the originals"_s
                                           : marks ? u"mark the originals as redriven"_s
                                                   : u"delete the originals"_s);
    if (head.action == RedriveAction::Replay)
        action = u"Replay "_s + messages;
    else if (head.action == RedriveAction::Remove)
        action = (marks ? u"Discard "_s : u"Delete "_s) + messages;
    const QString where = profile.temporary
        ? head.source.address
        : u"\"%1\" (%2)"_s.arg(profile.name, sentences::environment(profile.environment));
    return u"%1 on %2?"_s.arg(action, where);
}

} // namespace

QCoro::Task<ExitCode> PlanExecution::checkAllowed(PlanHead head)
{
    if (m_connection.lock && m_mode != Mode::DryRun)
        co_return m_context.out().fail(ExitCode::Refused, *m_connection.lock, {.code = u"read-only"_s});
    if (const auto may = mayCarryOut(m_context, m_connection, head); may != ExitCode::Done)
        co_return may;
    Journal &journal = m_mode == Mode::DryRun ? m_context.journalForReading() : m_context.journal();
    const auto ready = co_await journal.ready();
    co_return ready ? ExitCode::Done : m_context.out().fail(ready.error(), m_context.journalFile());
}

QCoro::Task<ExitCode> PlanExecution::execute(SavedPlan plan)
{
    if (const ExitCode skipped = co_await skipoption::apply(&m_context, &m_connection, &plan);
        skipped != ExitCode::Done)
        co_return skipped;
    if (m_context.arguments().has(u"whole-groups"_s)) {
        if (const auto may = GroupContinuation::check(m_context, m_connection.broker->info().capabilities, plan);
            may != ExitCode::Done)
            co_return may;
    }
    if (m_mode == Mode::DryRun) {
        const ExitCode code = co_await m_context.keep(std::make_unique<PlanTrial>(m_context, m_connection, plan)).run();
        const ExitCode checked
            = m_connection.listed ? checkSchemaIds(m_context.out(), plan, m_connection.broker.get()) : ExitCode::Done;
        co_return checked == ExitCode::Done ? code : checked;
    }
    if (m_connection.listed) {
        if (const ExitCode reviewed = co_await review(&plan); reviewed != ExitCode::Done)
            co_return reviewed;
    }
    co_await RunKeeper::sweep(&m_context.journal());
    co_return co_await run(std::move(plan));
}

QCoro::Task<ExitCode> PlanExecution::review(SavedPlan *plan)
{
    PlanTrial &trial = m_context.keep(std::make_unique<PlanTrial>(m_context, m_connection, *plan));
    co_await trial.check();
    const Preflight &check = trial.preflight();
    if (m_mode == Mode::Ask && check.state() == Preflight::State::Finished)
        co_await trial.showPreview();
    co_await trial.showFindings(preflightoutput::Skipping::Possible);
    if (m_mode == Mode::Ask && check.haltError())
        co_return m_context.out().fail(*check.haltError(), m_context.journalFile());
    ExitCode code = trial.refusal(m_mode == Mode::Run && !m_context.arguments().has(u"yes-redrive-again"_s));
    if (code == ExitCode::Done)
        code = checkSchemaIds(m_context.out(), *plan, m_connection.broker.get());
    if (code == ExitCode::Done && m_mode == Mode::Ask) {
        code = co_await ask(plan, &check.report());
        *plan = confirmedAfter(&check.report(), *plan);
    }
    plan->unverifiable = check.report().unverifiable;
    co_return code;
}

QCoro::Task<ExitCode> PlanExecution::ask(const SavedPlan *plan, const PreflightReport *report)
{
    CommandOutput &out = m_context.out();
    if (report->ready() == 0 && !m_context.isInterrupted())
        co_return out.fail(ExitCode::Incomplete, u"Nothing was sent: none of the messages can be processed."_s,
                           {.code = u"nothing-to-do"_s});
    co_await m_context.giveBack(); // the answer may take long
    bool isConfirmed = !m_context.isInterrupted();
    if (isConfirmed && !report->findings.toConfirm().isEmpty() && !m_context.arguments().has(u"yes-redrive-again"_s))
        isConfirmed = co_await out.confirm(u"Redrive again anyway?"_s);
    if (isConfirmed)
        isConfirmed = co_await out.confirm(questionOf(plan->head, *report, m_connection.profile));
    co_return isConfirmed ? ExitCode::Done
                          : out.fail(ExitCode::Refused, u"Cancelled. Nothing was changed."_s, {.code = u"cancelled"_s});
}

QCoro::Task<ExitCode> PlanExecution::run(SavedPlan plan)
{
    std::optional<GroupContinuation> groups;
    if (m_context.arguments().has(u"whole-groups"_s))
        groups.emplace(plan);
    QList<qint64> awaited;
    ExitCode code = ExitCode::Done;
    while (true) {
        const bool isReviewed = std::exchange(m_connection.listed, nullptr) != nullptr;
        PlanRun &run = m_context.keep(std::make_unique<PlanRun>(m_context, m_connection, plan));
        if (isReviewed)
            run.setChecked();
        if (m_mode == Mode::Ask)
            run.setAttended();
        if (!m_context.arguments().has(u"yes-redrive-again"_s))
            run.requireConfirmation();
        code = co_await run.run();
        if (m_record && run.id() != 0)
            m_record(run.id());
        if (m_mode == Mode::Ask && run.hasSent() && !run.hasRest())
            awaited += run.id();
        if (!groups)
            break;
        if (code != ExitCode::Done || m_context.isInterrupted()) {
            groups->reportEnd(m_context.out(), ExitCode::Incomplete);
            break;
        }
        auto next = co_await groups->next(&m_context, m_connection.broker.get(), run.copyIds());
        if (!next || next->letters.empty()) {
            groups->reportEnd(m_context.out(), code = next.error_or(ExitCode::Done));
            break;
        }
        plan = *std::move(next);
    }
    if (awaited.isEmpty() || code == ExitCode::Unknown)
        co_return code;
    const ExitCode verdict = co_await awaitVerdicts(awaited);
    co_return code == ExitCode::Done ? verdict : code;
}

QCoro::Task<ExitCode> PlanExecution::awaitVerdicts(QList<qint64> runs)
{
    co_await m_context.giveBack();
    if (!m_context.isInterrupted())
        m_context.out().note(u"Waiting for the consumers. Ctrl+C ends only the waiting."_s);
    ExitCode code = ExitCode::Done;
    for (const qint64 run : std::as_const(runs)) {
        auto verdict = ExitCode::Waiting;
        if (!m_context.isInterrupted())
            verdict = co_await verifyRun(&m_context, m_connection.broker.get(), run, std::nullopt);
        if (verdict != ExitCode::Done && verdict != ExitCode::Incomplete)
            m_context.out().note(u"To check again later: dead-letter-office verify %1%2"_s.arg(
                QString::number(run), repeatedConnection(m_context.arguments())));
        code = code == ExitCode::Done ? verdict : code;
    }
    co_return code;
}

} // namespace dlo
