// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/planexecution.h"

#include "command/answeroptions.h"
#include "command/counted.h"
#include "command/draft/draftcompletion.h"
#include "command/groupcontinuation.h"
#include "command/planopening.h"
#include "command/planrun.h"
#include "command/plantrial.h"
#include "command/repeatedoptions.h"
#include "command/verifycommand.h"
#include "journal/journal.h"
#include "views/common/text/sentences.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! \a harms have one code.
QString overrideQuestion(const PlanHead &head, const std::vector<Finding> &harms)
{
    QSet<quint32> rows;
    for (const Finding &harm : harms)
        rows.unite({harm.rows().begin(), harm.rows().end()});
    return u"%1: %2 %3 anyway?"_s.arg(harms.front().code(), head.action == RedriveAction::Remove ? u"Delete" : u"Send",
                                      counted(rows.size(), u"message", u"messages"));
}

//! Empty unless a review can settle \a harms for good.
QString answersText(const std::vector<Finding> &harms)
{
    QStringList texts;
    for (const Finding &harm : harms) {
        for (const QueueAnswers::Answer &answer : QueueAnswers::neededFor(harm)) {
            if (answer.question != Question::IndependentEvents)
                texts += answer.queue + u": "_s + answer.text();
        }
    }
    return texts.join(u". "_s);
}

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
    co_await m_context.loadDecisions();
    if (m_context.arguments().has(u"whole-groups"_s)) {
        if (const auto may = GroupContinuation::check(m_context, m_connection.broker->info().capabilities, plan);
            may != ExitCode::Done)
            co_return may;
    }
    if (m_mode == Mode::DryRun) {
        PlanTrial &trial = m_context.keep(std::make_unique<PlanTrial>(m_context, m_connection, plan));
        m_check = &trial.result();
        const ExitCode code = co_await trial.run();
        const ExitCode checked
            = m_connection.listed ? checkSchemaIds(m_context.out(), plan, m_connection.broker.get()) : ExitCode::Done;
        co_return checked == ExitCode::Done ? code : checked;
    }
    co_await RunKeeper::sweep(&m_context.journal());
    co_return co_await run(std::move(plan));
}

QCoro::Task<ExitCode> PlanExecution::review(SavedPlan *plan, bool asks)
{
    PlanTrial *trial = nullptr;
    QSet<QString> asked;
    do {
        trial = &m_context.keep(std::make_unique<PlanTrial>(m_context, m_connection, *plan));
        m_check = &trial->result();
        co_await trial->check();
        if (asks && m_check->state() == PlanCheck::State::Finished)
            co_await trial->showPreview();
        co_await trial->showFindings();
        if (!asks)
            break;
    } while (co_await askOverrides(plan, &asked));
    ExitCode code = co_await trial->refusal();
    if (code == ExitCode::Done && m_connection.listed)
        code = checkSchemaIds(m_context.out(), *plan, m_connection.broker.get());
    if (code == ExitCode::Done && asks)
        code = co_await ask(plan);
    co_return code;
}

//! Asks about each harm once. True if an answer has changed what would be sent.
QCoro::Task<bool> PlanExecution::askOverrides(SavedPlan *plan, QSet<QString> *asked)
{
    CommandOutput &out = m_context.out();
    bool hasChanged = false;
    for (const Finding &harm : m_check->leftOut()) {
        const QString code = harm.code();
        if (m_check->state() != PlanCheck::State::Finished || m_context.isInterrupted() || asked->contains(code)
            || plan->head.overrides.skipped.contains(code))
            continue;
        *asked += code;
        co_await m_context.giveBack(); // the answer may take long
        std::vector<Finding> harms;
        std::ranges::copy_if(m_check->leftOut(), std::back_inserter(harms),
                             [&code](const Finding &each) { return each.code() == code; });
        if (!co_await out.confirm(overrideQuestion(plan->head, harms)))
            continue;
        plan->head.overrides.allowed += code;
        hasChanged = true;
        const QString answers = answersText(harms);
        if (answers.isEmpty())
            continue;
        if (co_await out.confirm(answers + u". Save that, and do not ask again?"_s)) {
            answeroptions::save(m_context, m_connection, harms);
            co_await m_context.syncDecisions(); // it reports an error itself
        }
    }
    co_return hasChanged;
}

QCoro::Task<ExitCode> PlanExecution::ask(const SavedPlan *plan)
{
    CommandOutput &out = m_context.out();
    if (m_check->report().ready() == 0 && !m_context.isInterrupted())
        co_return out.fail(ExitCode::Incomplete, u"Nothing was sent: none of the messages can be processed."_s,
                           {.code = u"nothing-to-do"_s});
    co_await m_context.giveBack(); // the answer may take long
    bool isConfirmed = !m_context.isInterrupted();
    if (isConfirmed)
        isConfirmed = co_await out.confirm(questionOf(plan->head, m_check->report(), m_connection.profile));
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
        const bool asks = m_mode == Mode::Ask && !m_check;
        if (code = co_await review(&plan, asks); code != ExitCode::Done)
            break;
        m_connection.listed = nullptr;
        PlanRun &run = m_context.keep(std::make_unique<PlanRun>(m_context, m_connection, *m_check, plan));
        if (m_mode == Mode::Ask)
            run.setAttended();
        run.setRecorder(m_record);
        code = co_await run.run();
        if (plan.head.followsDecisions)
            m_handled += run.handled();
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
