// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

#include "command/draft/draftcompletion.h"
#include "command/draft/planoptions.h"
#include "command/groupcontinuation.h"
#include "command/planopening.h"
#include "command/queueredrive.h"
#include "command/retrytimeoptions.h"
#include "command/rememberoption.h"
#include "command/decidedredrive.h"
#include "command/paceoptions.h"
#include "command/resolvejob.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

std::vector<CommandOption> queueOptions()
{
    return std::vector<CommandOption>{
               {u"suggested-fix"_s,
                {},
                u"Apply the fix that is found for each cause. Leave out messages without one."_s}}
    + RememberOption::options() + planoptions::ofNewPlan();
}

//! A plan has its messages and its action. An option that seemed to narrow it must not be ignored.
ExitCode checkPlanArguments(CommandContext &context)
{
    const CommandArguments &arguments = context.arguments();
    const QString hint = queueSpellingHint(arguments.words.constFirst());
    for (const CommandOption &option : queueOptions()) {
        if (arguments.has(option.name) && option.name != "read-anyway"_L1 && option.name != "unlock"_L1)
            return context.out().failUsage(u"--%1 requires --queue instead of a plan file.%2"_s.arg(option.name, hint));
    }
    if (!arguments.has(u"dry-run"_s) && !arguments.has(u"run"_s))
        return context.out().failUsage(u"Specify either --dry-run to check the plan or --run to execute it."_s + hint);
    return ExitCode::Done;
}

//! An unset shell variable must neither widen the selection nor change the destination.
ExitCode checkQueueArguments(CommandContext &context, PlanExecution::Mode mode)
{
    CommandOutput &out = context.out();
    for (const CommandOption &option : queueOptions()) {
        const bool isEmpty = !option.value.isEmpty() && context.arguments().values(option.name).contains(QString());
        if (isEmpty && option.name != "filter"_L1) // which has a code of its own
            return out.failUsage(u"--%1 is empty."_s.arg(option.name));
    }
    if (mode != PlanExecution::Mode::Ask || out.canAsk())
        return ExitCode::Done;
    return out.failUsage(u"%1, specify either --dry-run to check or --run to send."_s.arg(
        out.isJson() ? u"With --json"_s : u"Without a terminal to ask in"_s));
}

//! The decisions say which messages, and what is done to them.
ExitCode checkDecidedArguments(CommandContext &context, PlanExecution::Mode mode)
{
    const CommandArguments &arguments = context.arguments();
    if (arguments.words.size() > (arguments.has(u"queue"_s) ? 1 : 0))
        return context.out().failUsage(u"--decided takes no plan file. To limit it to a queue, use --queue."_s);
    QStringList others{u"whole-groups"_s};
    for (const CommandOption &option : queueOptions() + planoptions::ofRun()) {
        if (!std::ranges::contains(paceoptions::options(), option.name, &CommandOption::name))
            others += option.name;
    }
    for (const QString &name : std::as_const(others)) {
        if (arguments.has(name) && name != "read-anyway"_L1 && name != "unlock"_L1)
            return context.out().failUsage(u"--%1 cannot be used with --decided."_s.arg(name));
    }
    if (mode == PlanExecution::Mode::Ask)
        return context.out().failUsage(u"With --decided, specify either --dry-run to check or --run to send."_s);
    PlanChoices unused;
    return planoptions::readRunOptions(context, unused);
}

QCoro::Task<ExitCode> redrivePlanFile(CommandContext *context, PlanExecution::Mode mode)
{
    const auto plan = co_await openPlanFile(context, context->arguments().words.constFirst());
    if (!plan)
        co_return plan.error();
    PlanChoices choices = PlanChoices::of(plan->head);
    if (const ExitCode read = planoptions::readRunOptions(*context, choices); read != ExitCode::Done)
        co_return read;
    const auto use = mode == PlanExecution::Mode::DryRun ? PlanUse::Read : PlanUse::Run;
    const auto opened = co_await openBrokerOf(context, plan->head, use);
    if (!opened)
        co_return opened.error();
    Broker *broker = (*opened)->broker.get();
    if (const ExitCode fits = planoptions::checkFor(*context, choices, broker->info().capabilities);
        fits != ExitCode::Done)
        co_return fits;
    PlanExecution execution(*context, **opened, mode);
    if (const ExitCode may = co_await execution.checkAllowed(plan->head); may != ExitCode::Done)
        co_return may;
    if (mode != PlanExecution::Mode::DryRun)
        co_await ResolveJob::finishReturned(context, *opened);
    PlanDraft draft = PlanDraft::ofPlan(planConnectionOf(**opened), broker, *plan);
    draft.setChoices(choices);
    co_await completeDraft(context, broker, &draft);
    co_return co_await execution.execute(draft.plan());
}

} // namespace

CommandPage redrivePage()
{
    const std::vector<CommandOption> first{
        {u"queue"_s, u"QUEUE"_s, u"Redrive this queue's dead letters, without a plan file."_s},
        {u"decided"_s, {}, u"Carry out the remembered decisions, of all queues or of --queue."_s},
        {u"dry-run"_s, {}, u"Check without sending or deleting."_s},
        {u"run"_s, {}, u"Send without asking."_s}};
    return {.name = u"redrive"_s,
            .arguments = u"(--queue QUEUE | --decided | PLAN) [--run]"_s,
            .most = 1,
            .summary = u"Redrive a queue's dead letters, or run a plan."_s,
            .examples
            = {u"--queue orders --filter 'error:timeout'"_s, u"--queue orders --suggested-fix --run"_s,
               u"--queue orders --id ORD-1005 --dry-run"_s, u"--decided --run"_s, u"plan.jsonl --run --rate 50"_s},
            .description
            = u"With --queue, selects the queue's dead letters with the options of `plan`, and replays them, or "
              "republishes them if the broker cannot replay or you change them. In a terminal, it shows their causes, "
              "the fix and "
              "warnings, asks, and then waits for the verdict until Ctrl+C. A script needs --dry-run or --run, which "
              "neither ask nor wait.\n\n"
              "--suggested-fix applies the fix that `diagnose` finds for each cause, and leaves out the messages that "
              "have none. The defaults are those of the window: the run stops if more than 20% of the last 20 sends "
              "fail, more than 20 messages are paced, and a republish keeps the originals where deleting one would "
              "delete the stored message too. After "
              "the question, the exit code is 5 if you declined, and otherwise that of the run or else of `verify`.\n\n"
              "--remember records the action for each selected cause when the run begins. It covers this queue and the "
              "event types, --group and --filter of the selection. --decided carries out the recorded actions, with a "
              "run for each queue and cause. It skips causes that wait or need a new decision. It exits with 6 if it "
              "leaves out messages. Its JSON has "
              "{\"decided\":{queue, cause, letters, decision}} before each run, and at the end "
              "{\"decisions\":{decided, leftOut, waiting, undecided}}, which counts "
              "the messages of the queues that it has read.\n\n"
              u"PLAN is a file written by `plan` or the window, or - for standard input. A truncated or modified file "
              u"is refused as a whole. "
              "Each message is processed once. Messages that the journal shows as sent, or that another process is "
              "working on, are not sent again. Without --connection or --url, the saved connection for the plan's "
              "broker is used.\n\n"
              "--dry-run sends nothing. It checks that each message is still in the DLQ (unless that would cost every "
              "message a delivery), builds its payload, checks "
              "it against the broker's rules and the journal, and reports the expected outcome; \"done\" means that "
              "it would succeed. It also lists the destinations, shows sample payload diffs, and counts the dead "
              "letters outside the plan that would also be deleted. The exit code is the one expected for the run.\n\n"
              "--run executes the plan. It reports each message's outcome, then a summary. SIGINT or SIGTERM stops it "
              "cleanly: nothing new is sent, pending deletes are completed, and the journal is updated. A second "
              "signal exits immediately; use `journal --unfinished` and `resolve` for the requests that were in "
              "flight. Use `resume` for the messages that were not started.\n\n"
              "A paced run sends growing steps, keeps pace with the consumer, and counts its copies that come "
              "back. Above the failure limit it slows down or stops. It exits with 6 if it has seen any come back.\n\n"
              "A message that would do harm is left out and stays in the DLQ; the others are sent. The warning on "
              "standard error names the harm's code, which --allow takes. Its row has the outcome skipped, that code, "
              "and leftOut {code, queue, id}. --verbose adds notes, and what could not be checked. "
              "Payloads that are encrypted or were omitted from the plan are fetched and decrypted in "
              "memory.\n\n"
              "A message that failed in several consumer groups has several dead letters. If each would produce its "
              "own copy, only one is processed, with a warning. --all-copies processes them all.\n\n"
              "Read-only connections never send. A production connection requires --unlock with its exact name.\n\n"
              "JSON, on standard output: one object per message with row (its position among the processed messages, "
              "from 0), outcome (done, refused, failed, gone, duplicate, sent-not-removed, unknown, skipped, "
              "repeated), code, attempts and letter. If an attempt was made, it also has action, to, "
              "newTransactionId, newMessageId, letterGone, alsoRemoved (consumer groups), earlier (a previous action "
              "on the message: entry, action, atMs, run), payloadOffset (of a refused byte, from 0) and error.\n\n"
              "The last object is {\"sum\":{run, matched, done, refused, failed, gone, duplicate, sent-not-removed, "
              "unknown, skipped, not-started, halt}}. matched is the sum of the other counts, and run is null in a "
              "dry run. The object also has sideEffects {alsoRemoved, groups, possibleDuplicates} and, in a dry run, "
              "preflight {destinations, changed, changedPaths, samples, removed, irreversible, unknownFields, "
              "findings}.\n\n"
              "Exit codes: 0 if all messages are done; 6 if some are not; 5 if all are left out; 7 if an outcome is "
              "unknown or a delete is "
              "pending; 3, 4 or 9 if a broker, credentials or journal error stopped the run."_s,
            .options = first + queueOptions() + planoptions::ofRun() + std::vector{GroupContinuation::option()}
                + retrytimeoptions::forOneCall() + connectionOptions()};
}

QCoro::Task<ExitCode> runRedrive(CommandContext *context)
{
    using Mode = PlanExecution::Mode;
    const CommandArguments &arguments = context->arguments();
    CommandOutput &out = context->out();
    if (arguments.has(u"dry-run"_s) && arguments.has(u"run"_s))
        co_return out.failUsage(u"Specify either --dry-run to check or --run to send."_s);
    const Mode mode = arguments.has(u"run"_s) ? Mode::Run : arguments.has(u"dry-run"_s) ? Mode::DryRun : Mode::Ask;
    if (arguments.has(u"decided"_s)) {
        if (const ExitCode usage = checkDecidedArguments(*context, mode); usage != ExitCode::Done)
            co_return usage;
        co_return co_await redriveDecided(context, mode);
    }
    if (arguments.words.isEmpty())
        co_return out.failUsage(u"Wrong number of arguments. Usage: dead-letter-office redrive "_s
                                + redrivePage().arguments);
    if (!arguments.has(u"queue"_s)) {
        if (const ExitCode usage = checkPlanArguments(*context); usage != ExitCode::Done)
            co_return usage;
        co_return co_await redrivePlanFile(context, mode);
    }
    if (const ExitCode usage = checkQueueArguments(*context, mode); usage != ExitCode::Done)
        co_return usage;
    co_return co_await redriveQueue(context, mode);
}

} // namespace dlo
