// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

#include "command/groupcontinuation.h"
#include "command/paceoptions.h"
#include "command/planopening.h"
#include "command/retrytimeoptions.h"
#include "command/samemessage.h"
#include "plan/runkeeper.h"
#include "journal/journal.h"
#include "command/copyoptions.h"
#include "command/planrun.h"
#include "command/plantrial.h"
#include "command/planoutput.h"
#include "command/skipoption.h"

#include <QCoroFuture>
#include <QtConcurrentRun>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QCoro::Task<ExitCode> executePlan(CommandContext *context, CommandConnection *connection, SavedPlan plan)
{
    std::optional<GroupContinuation> groups;
    if (context->arguments().has(u"whole-groups"_s))
        groups.emplace(plan);
    for (;;) {
        PlanRun &run = context->keep(std::make_unique<PlanRun>(*context, *connection, plan));
        if (!context->arguments().has(u"yes-redrive-again"_s))
            run.requireConfirmation();
        const ExitCode code = co_await run.run();
        if (!groups)
            co_return code;
        if (code != ExitCode::Done || context->isInterrupted()) {
            groups->reportEnd(context->out(), ExitCode::Incomplete);
            co_return code;
        }
        auto next = co_await groups->next(context, connection->broker.get(), run.copyIds());
        if (!next || next->letters.empty()) {
            groups->reportEnd(context->out(), next.error_or(ExitCode::Done));
            co_return next.error_or(ExitCode::Done);
        }
        plan = *std::move(next);
    }
}

} // namespace

CommandPage redrivePage()
{
    return {
        .name = u"redrive"_s,
        .arguments = u"PLAN (--dry-run | --run)"_s,
        .least = 1,
        .most = 1,
        .summary = u"Run a plan, or check it with a dry run."_s,
        .description
        = u"PLAN is a file written by `plan` or the window, or - for standard input. A truncated or modified file "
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
          "Both modes warn on standard error of what they have found that can cause harm, with a remedy. --verbose "
          "adds notes on routine effects and on what could not be checked. "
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
          "preflight {destinations, changed, samples, removed, irreversible, unknownFields, effects, notes, "
          "findings}.\n\n"
          "Exit codes: 0 if all messages are done; 6 if some are not; 7 if an outcome is unknown or a delete is "
          "pending; 3, 4 or 9 if a broker, credentials or journal error stopped the run."_s,
        .options
        = std::vector<CommandOption>{{u"dry-run"_s, {}, u"Check the plan without sending or deleting."_s},
                                     {u"run"_s, {}, u"Execute the plan."_s},
                                     {u"yes-sent-before"_s,
                                      {},
                                      u"Also send messages that the journal or the destination shows as already sent. "
                                      "This delivers a second copy."_s},
                                     {u"yes-redrive-again"_s,
                                      {},
                                      u"Also run a plan with messages that have failed after three or "
                                      "more redrives."_s},
                                     skipoption::option(),
                                     GroupContinuation::option(),
                                     samemessage::option(),
                                     readAnywayOption(),
                                     unlockOption()}
            + copyoptions::options() + paceoptions::options() + retrytimeoptions::forOneCall() + connectionOptions()};
}

QCoro::Task<ExitCode> runRedrive(CommandContext *context)
{
    const bool isTrial = context->arguments().has(u"dry-run"_s);
    if (isTrial == context->arguments().has(u"run"_s))
        co_return context->out().failUsage(u"Specify either --dry-run to check the plan or --run to execute it."_s);
    if (const ExitCode usage = skipoption::checkUsage(*context); usage != ExitCode::Done)
        co_return usage;
    auto plan = co_await openPlanFile(context, context->arguments().words.constFirst());
    if (!plan)
        co_return plan.error();
    if (const auto applied = paceoptions::apply(context->arguments(), plan->head); !applied)
        co_return context->out().failUsage(applied.error());
    plan->head.knowsSentBefore = plan->head.knowsSentBefore || context->arguments().has(u"yes-sent-before"_s);

    const auto opened = co_await openBrokerOf(context, plan->head, isTrial ? PlanUse::Read : PlanUse::Run);
    if (!opened)
        co_return opened.error();
    CommandConnection &connection = **opened;
    if (const auto applied = copyoptions::apply(*context, connection.broker->info().capabilities, plan->head);
        applied != ExitCode::Done)
        co_return applied;
    if (connection.lock && !isTrial)
        co_return context->out().fail(ExitCode::Refused, *connection.lock, {.code = u"read-only"_s});
    if (const auto may = mayCarryOut(*context, connection, plan->head); may != ExitCode::Done)
        co_return may;
    Journal &journal = isTrial ? context->journalForReading() : context->journal();
    if (const auto ready = co_await journal.ready(); !ready)
        co_return context->out().fail(ready.error(), context->journalFile());
    co_await takeImpliedDestination(context, connection.broker.get(), &*plan);
    samemessage::choose(*context, connection, *plan);
    if (const ExitCode skipped = co_await skipoption::apply(context, &connection, &*plan); skipped != ExitCode::Done)
        co_return skipped;
    if (context->arguments().has(u"whole-groups"_s)) {
        if (const auto may = GroupContinuation::check(*context, connection.broker->info().capabilities, *plan);
            may != ExitCode::Done)
            co_return may;
    }
    if (isTrial) {
        PlanTrial &trial = context->keep(std::make_unique<PlanTrial>(*context, connection, *plan));
        co_return co_await trial.run();
    }
    co_await RunKeeper::sweep(&context->journal());
    co_return co_await executePlan(context, &connection, *std::move(plan));
}

} // namespace dlo
