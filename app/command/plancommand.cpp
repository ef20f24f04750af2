// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

#include "command/counted.h"
#include "command/draft/draftcompletion.h"
#include "command/draft/planselection.h"
#include "command/planoutput.h"
#include "command/plantrial.h"
#include "command/preflightoutput.h"
#include "redrive/plan/checkedplan.h"
#include "views/common/text/preflightsentences.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

void reportPlan(CommandContext *context, const PlanWritten &written, const PlanDraft &draft,
                const PreflightReport &expected)
{
    const QString file = context->arguments().words.at(1);
    JsonRecord json = planSummary(file, written);
    json.number("ofSameMessage", repeatedMessages(draft))
        .number("copiesLeftOut", std::ssize(draft.scope()->letters) - std::ssize(draft.letters()));
    preflightoutput::addRepublishCounts(json, expected.republished);
    tellPlanWritten(context->out(), file, counted(written.letters, u"dead letter", u"dead letters"), std::move(json));
    for (const auto &[why, count] : expected.refusals.asKeyValueRange())
        context->out().warn(codeName(why),
                            u"The run will refuse %1. %2"_s.arg(counted(count, u"message", u"messages"),
                                                                expected.errors.contains(why)
                                                                    ? sentences::ofError(expected.errors[why]).what
                                                                    : sentences::ofRefusal(why, expected)));
}

} // namespace

CommandPage planPage()
{
    return {
        .name = u"plan"_s,
        .arguments = u"QUEUE FILE"_s,
        .least = 2,
        .most = 2,
        .summary = u"Write a plan for a queue's current dead letters."_s,
        .examples
        = {u"orders plan.jsonl --action replay --since 2h"_s,
           u"orders plan.jsonl --action delete --reason 'test data'"_s, u"orders plan.jsonl --fix 'Version 7'"_s},
        .description
        = u"Sends nothing. The plan lists its messages, so later arrivals are not included. Check and run it with "
          u"`redrive` "
          "or in the window. It has the defaults of `redrive --queue`, which needs no plan file. The run leaves out "
          "messages that would do harm, unless the plan or the run has --allow. Where the run cannot read the DLQ "
          "for free, messages that would overtake others are left out of the plan, and the exit code is 6. Use - as "
          "FILE for standard output. "
          "See \"File formats\" in the manual.\n\n"
          "Actions: replay (the broker returns the unchanged message), republish (publish a copy, edited or not, "
          "then delete the dead letter), delete (requires --reason) and push (publish a "
          "copy and delete nothing). discard and remove are other names for delete. A broker that cannot delete a "
          "message keeps "
          "it and marks it as redriven or discarded; a plan includes open messages only.\n\n"
          "--change takes a change in the plan file's format, --json-patch an RFC 6902 patch, and --merge-patch "
          "an RFC 7396 patch; their FILE may be - for standard input. All other payload bytes stay unchanged. A "
          "payload with a schema in the Schema Registry "
          "is patched as JSON, as `show` prints it, and encoded again with the same schema ID.\n\n"
          "--fix applies a saved fix (see `fixes`) to the messages that have its failure cause and the values that it "
          "expects. All others are left out of the plan. The action defaults to republish.\n\n"
          "--edited-export includes the messages whose payload or decodedPayload differs in the file, also with "
          "republish as the default. Exit code 6 means that a row was masked, unknown, repeated or invalid; its "
          "message stays.\n\n"
          "Republish and push send the original message of a failure record and leave out error and retry headers. "
          "A message that names no source goes to its DLQ's default destination, or else to the DLQ's only source.\n\n"
          "A message that failed in several consumer groups has several dead letters. If each would produce its "
          "own copy, only one is included, because every consumer group receives every copy. --all-copies "
          "includes them all.\n\n"
          "JSON: {\"plan\":{file, letters, bytes, payloadsLeftOut, ofSameMessage, copiesLeftOut, unwrapped, "
          "strippedHeaders, defaultDestinations}} on standard output, or on standard error if FILE is -."_s,
        .options = planoptions::ofNewPlan()
            + std::vector<CommandOption>{{u"overwrite"_s, {}, u"Replace an existing file."_s}} + planoptions::ofRun()
            + connectionOptions()};
}

QCoro::Task<ExitCode> runPlan(CommandContext *context)
{
    const CommandArguments &arguments = context->arguments();
    co_await context->loadDecisions();
    PlanSelection selection(*context);
    if (const ExitCode read = selection.readArguments(); read != ExitCode::Done)
        co_return read;
    selection.keepList();
    if (const auto may = mayWritePlan(context->out(), arguments.words.at(1)); may != ExitCode::Done)
        co_return may;
    const auto opened = co_await context->open();
    if (!opened)
        co_return opened.error();
    if (const ExitCode read = co_await selection.read(*opened); read != ExitCode::Done)
        co_return read;
    const auto draft
        = co_await selection.draft(*opened, PlannedLetters::of(selection.selected()), selection.request().choices);
    if (!draft)
        co_return draft.error();
    Broker *broker = (*opened)->broker.get();
    SavedPlan plan = draft->plan();
    if (const ExitCode checked = checkSchemaIds(context->out(), plan, broker); checked != ExitCode::Done)
        co_return checked;
    noteKeptOriginals(context->out(), *draft);
    (*opened)->listed = std::make_shared<const LoadedList>(selection.list());
    PlanTrial &trial = context->keep(std::make_unique<PlanTrial>(*context, **opened, plan));
    co_await trial.check();
    const Capabilities &can = broker->info().capabilities;
    if (plan.head.action == RedriveAction::Replay && !can.can(Ability::Replay))
        context->out().warn(
            u"no-replay"_s,
            u"This connection cannot replay messages, so the run will refuse them. Use --action republish."_s);
    if (trial.result().state() != PlanCheck::State::Finished) {
        if (context->isInterrupted() || can.reading != ReadEffect::None) // there, the run cannot repeat all of it
            co_return co_await trial.refusal();
        context->out().warn(
            u"preflight-incomplete"_s,
            u"Could not check the plan (%1). Its run will."_s.arg(codeName(trial.result().preflight().haltReason())));
    }
    plan = storedAfter(trial.result(), std::move(plan), can);
    const auto written = co_await writePlanFile(context, broker, plan, arguments.words.at(1));
    if (!written)
        co_return written.error();
    reportPlan(context, *written, *draft, trial.result().whole().report());
    co_await trial.showFindings();
    const bool lacksSome = selection.lacksSome() || plan.letters.size() < draft->letters().size();
    co_return lacksSome ? ExitCode::Incomplete : ExitCode::Done;
}

} // namespace dlo
