// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

#include "command/overrideoptions.h"
#include "command/paceoptions.h"
#include "command/planopening.h"
#include "command/plantrial.h"
#include "command/retrytimeoptions.h"
#include "command/resolvejob.h"
#include "base/core/typedvalue.h"
#include "journal/journal.h"
#include "base/core/errorcode.h"
#include "command/planrun.h"
#include "journal/journalworker.h"
#include "journal/runtable.h"
#include "command/commandteam.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

ExitCode failRunNotTaken(CommandContext *context, qint64 id, const Error &error)
{
    switch (error.code.value()) {
    case ErrorCode::Claimed:
        return context->out().fail(ExitCode::Refused,
                                   u"Run %1 is in progress in another window or process and can be stopped "
                                   "there. Nothing was changed."_s.arg(id),
                                   error);
    case ErrorCode::Settled:
        return context->out().fail(
            ExitCode::NotFound,
            u"There is no unfinished run %1. To send what an ended run left, make a new plan."_s.arg(id), error);
    case ErrorCode::OrderInDoubt:
        return context->out().fail(
            ExitCode::Refused,
            u"Messages of run %1 would overtake a message whose outcome is unknown. "
            "Nothing was sent. Use `resolve` first. A replay takes up to two minutes to resolve."_s.arg(id),
            error);
    case ErrorCode::RunNotKept:
        return context->out().fail(ExitCode::File,
                                   u"The plan of run %1 was not stored. Abandon the run with --stop, then "
                                   "run the original plan file again. Messages that were already sent are "
                                   "not sent again."_s.arg(id),
                                   error);
    default:
        break;
    }
    if (isPlanCode(error.code.value()) || isFileCode(error.code.value()))
        return context->out().fail(ExitCode::File,
                                   planSentence(u"The stored plan of run %1"_s.arg(id), {.error = error}), error);
    return context->out().fail(error, context->journalFile());
}

QCoro::Task<ExitCode> abandonRun(CommandContext *context, qint64 id)
{
    const auto given = co_await RunKeeper::giveUp(&context->journal(), id);
    if (!given)
        co_return failRunNotTaken(context, id, given.error());
    context->out().note(u"Abandoned run %1. Its remaining messages are unchanged."_s.arg(id));
    co_return ExitCode::Done;
}

//! Resolves what it can of the run's open entries. Null if there are none, so that no connection was needed.
QCoro::Task<CommandContext::Opened> resolveBeforeResuming(CommandContext *context, qint64 id)
{
    const auto runs = (co_await context->journal().interruptedRuns()).value_or(std::vector<RunRecord>());
    const auto run = std::ranges::find(runs, id, &RunRecord::id);
    const auto entries = co_await UnfinishedBatch::openEntriesOf(&context->journal(), id);
    if (run == runs.end() || !entries || entries->empty())
        co_return nullptr;
    const auto opened = co_await openBrokerOfRun(context, *run);
    if (!opened || (*opened)->lock)
        co_return opened;
    ResolveJob job(*context, **opened);
    const auto summary = co_await job.batch().resolveRun(id, UnfinishedBatch::Dlqs::All);
    if (!summary && summary.error().code == ErrorCode::NotSeen)
        co_return std::unexpected(context->out().fail(
            ExitCode::Unknown,
            u"Nothing was sent. Some messages of the DLQ are still held, probably by the lost connection. Resume again "
            "when the broker has released them, usually within two minutes. If the DLQ has a consumer of its own, add --read-anyway."_s,
            summary.error()));
    if (!summary)
        co_return std::unexpected(context->out().fail(summary.error(), context->journalFile()));
    job.reportDeleted(*summary);
    context->out().note(u"Resolved %1 of %2 unfinished actions."_s.arg(summary->closed)
                            .arg(summary->closed + summary->stillOpen + summary->notStarted));
    co_return opened;
}

QCoro::Task<ExitCode> resumeRun(CommandContext *context, qint64 id)
{
    const auto known = co_await callJournal(&context->journal(), runtable::find, id);
    if (const RunRecord run = known.value_or(std::nullopt).value_or(RunRecord()); !run.computer.isEmpty())
        co_return failOnOtherComputer(context->out(), run.who, run.computer);
    auto opened = co_await resolveBeforeResuming(context, id);
    if (!opened)
        co_return opened.error();
    const bool staysPaced
        = paceoptions::apply(context->arguments(), {.isPaced = true}).value_or(RunOptions{.isPaced = true}).isPaced;
    const auto returned = staysPaced ? RunKeeper::Returned::SendAgain : RunKeeper::Returned::Leave;
    auto rest = co_await RunKeeper::take(&context->journal(), id, returned);
    if (!rest)
        co_return failRunNotTaken(context, id, rest.error());
    if (rest->plan.letters.empty()) { // it died between its last letter and its own line
        PlanReport report(*context, 0);
        report.sum(id, rest->before, HaltReason::None);
        co_return report.result(rest->before, HaltReason::None, std::nullopt);
    }
    const auto pace = paceoptions::apply(context->arguments(), rest->plan.head.pace);
    if (!pace)
        co_return context->out().failUsage(pace.error());
    const bool hasResolved = *opened != nullptr;
    if (!hasResolved)
        opened = co_await openBrokerOf(context, rest->plan.head, PlanUse::Run);
    if (!opened)
        co_return opened.error();
    if ((*opened)->lock)
        co_return context->out().fail(ExitCode::Refused, *(*opened)->lock, {.code = u"read-only"_s});
    if (const auto may = mayCarryOut(*context, **opened, rest->plan.head); may != ExitCode::Done)
        co_return may;
    if (!hasResolved)
        co_await ResolveJob::finishReturned(context, *opened);
    if (staysPaced)
        rest = co_await RunKeeper::withReturned(&context->journal(), (*opened)->broker.get(), *std::move(rest));
    if (!rest)
        co_return failRunNotTaken(context, id, rest.error());
    rest->plan.head.pace = *pace;
    rest->plan.head.overrides.add(overrideoptions::read(context->arguments()));
    if (rest->plan.head.pace.keepOrder && rest->before.of(RowState::Unknown) > 0)
        context->out().warn(u"may-overtake"_s,
                            u"Out of order: this may overtake messages whose outcome is still unknown."_s);
    if (rest->plan.head.startsAt > QDateTime::currentMSecsSinceEpoch())
        context->out().note(u"This run was scheduled for later. It starts now."_s);
    co_await context->loadDecisions();
    PlanTrial &trial = context->keep(std::make_unique<PlanTrial>(*context, **opened, rest->plan));
    co_await trial.check();
    co_await trial.showFindings();
    if (const ExitCode refusal = co_await trial.refusal(); refusal != ExitCode::Done)
        co_return refusal;
    PlanRun &run = context->keep(std::make_unique<PlanRun>(*context, **opened, trial.result(), *rest));
    co_return co_await run.run();
}

} // namespace

CommandPage resumePage()
{
    return {.name = u"resume"_s,
            .arguments = u"RUN"_s,
            .least = 1,
            .most = 1,
            .summary = u"Resume an interrupted run."_s,
            .examples = {u"12"_s, u"12 --stop"_s},
            .description
            = u"RUN is a number from `runs --unfinished`. Finished messages are not processed again. Messages that "
              "were not started, or whose attempts are known to have had no effect, are processed. Unknown outcomes "
              "and pending deletes are resolved first, as by `resolve`. A message whose outcome stays unknown is not "
              "sent. A paced run first sends its messages that have failed again, unless you add --unpaced. --stop "
              "abandons the run instead, and its remaining "
              "messages are not processed.\n\n"
              "The remaining messages are checked again. Those that would now do harm are left out, and the run stays "
              "unfinished until you allow them or abandon it.\n\n"
              "Output and exit codes are the same as for `redrive`. The summary covers the whole run; row numbers "
              "count only the remaining messages."_s,
            .options
            = std::vector<CommandOption>{{u"stop"_s, {}, u"Abandon the run."_s}, readAnywayOption(), unlockOption()}
                + overrideoptions::ofRun() + paceoptions::options() + retrytimeoptions::forOneCall()
                + connectionOptions()};
}

QCoro::Task<ExitCode> runResume(CommandContext *context)
{
    const qint64 id = typedvalue::serial(context->arguments().words.constFirst()).value_or(-1);
    if (id < 0)
        co_return context->out().failUsage(u"RUN must be a run number."_s);
    auto task = context->arguments().has(u"stop"_s) ? abandonRun(context, id) : resumeRun(context, id);
    co_return co_await task;
}

} // namespace dlo
