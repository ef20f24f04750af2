// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/queueredrive.h"

#include "base/core/job.h"
#include "command/counted.h"
#include "command/diagnose/diagnosisoutput.h"
#include "command/diagnose/suggestedfixes.h"
#include "command/draft/draftcompletion.h"
#include "command/draft/planselection.h"
#include "command/jsonrecord.h"
#include "command/planreport.h"
#include "command/stoponinterrupt.h"
#include "views/common/text/drafttexts.h"
#include "command/rememberoption.h"
#include "command/resolvejob.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Shows the causes of \a selected. With --suggested-fix, returns the messages that have a fix, and that fix.
QCoro::Task<std::expected<SuggestedFix, ExitCode>> diagnoseSelected(CommandContext *context, Broker *broker,
                                                                    std::vector<LetterEntry> selected)
{
    CommandOutput &out = context->out();
    const bool isWanted = context->arguments().has(u"suggested-fix"_s);
    const FixSources sources = co_await knownFixes(context, broker);
    DiagnosisReport report(selected, sources, std::nullopt);
    ProgressLine line(out);
    line.show(u"Finding causes and fixes…"_s);
    auto fix = co_await onWorker([&, cancelled = flagOnInterrupt(context)] {
        report.findOffers(*cancelled);
        return isWanted && !*cancelled ? SuggestedFix::of(report, sources.rules) : SuggestedFix();
    });
    line.clear();
    if (context->isInterrupted())
        co_return std::unexpected(ExitCode::Failed);
    printCauseSummary(*context, report);
    if (!fix)
        co_return std::unexpected(out.fail(
            ExitCode::Refused,
            u"Nothing was sent: these causes need different fixes, and have too many messages for one run. Select one cause with the --filter that `causes` prints."_s,
            {.code = u"too-many-fixes"_s}));
    if (const qsizetype without = std::ssize(selected) - std::ssize(fix->letters); isWanted) {
        JsonRecord json;
        json.number("withFix", std::ssize(fix->letters)).number("withoutFix", without);
        if (without > 0 || out.isJson())
            out.note(u"Left out %1 whose cause has no fix."_s.arg(counted(without, u"message", u"messages")),
                     json.takeAs("suggestedFix"));
    } else if (std::ranges::any_of(report.causes(), &DiagnosisReport::Cause::hasFix)) {
        out.note(
            u"This command does not apply these fixes. To redrive their messages with them, use --suggested-fix."_s);
    }
    co_return *std::move(fix);
}

ExitCode reportNothingToDo(CommandContext &context)
{
    if (context.out().isJson())
        PlanReport(context, 0).sum(std::nullopt, {}, HaltReason::None);
    else
        context.out().line(u"Nothing to do: no messages are selected."_s);
    return ExitCode::Done;
}

ExitCode checkDraft(CommandOutput &out, const PlanDraft &draft)
{
    const auto problem = draft.problem();
    if (problem == PlanDraft::Problem::NoQueue && !draft.choices().to)
        return out.fail(ExitCode::Refused, u"Nothing was sent: the messages name no source. Use --to-queue QUEUE."_s,
                        {.code = codeName(VerdictCode::NoSource)});
    if (problem == PlanDraft::Problem::PartitionIsNoNumber)
        return out.failUsage(u"--to-partition must be a number, or key."_s);
    if (problem)
        return out.failUsage(drafttexts::problem(draft));
    noteKeptOriginals(out, draft);
    return ExitCode::Done;
}

} // namespace

QCoro::Task<ExitCode> redriveQueue(CommandContext *context, PlanExecution::Mode mode)
{
    RememberOption remember(*context);
    if (const ExitCode usage = remember.checkUsage(); usage != ExitCode::Done)
        co_return usage;
    co_await context->loadDecisions();
    PlanSelection selection(*context);
    if (const ExitCode read = selection.readArguments(); read != ExitCode::Done)
        co_return read;
    PlanChoices choices = selection.request().choices;
    const bool suggestsFix = context->arguments().has(u"suggested-fix"_s);
    const bool diagnoses
        = suggestsFix || (mode != PlanExecution::Mode::Run && !context->out().isJson() && !context->out().isQuiet());
    if (diagnoses || context->arguments().has(u"remember"_s))
        selection.needCauses();
    selection.keepList();
    const auto opened = co_await context->open();
    if (!opened)
        co_return opened.error();
    Broker *broker = (*opened)->broker.get();
    PlanExecution execution(*context, **opened, mode);
    // Before the DLQ is read, which may count as a delivery.
    const PlanHead intended = PlanDraft(planConnectionOf(**opened), broker, {}, choices).plan().head;
    if (const ExitCode may = co_await execution.checkAllowed(intended); may != ExitCode::Done)
        co_return may;
    if (mode != PlanExecution::Mode::DryRun)
        co_await ResolveJob::finishReturned(context, *opened);
    if (const ExitCode read = co_await selection.read(*opened); read != ExitCode::Done)
        co_return read;

    std::vector<LetterEntry> letters = selection.selected();
    if (diagnoses) {
        auto fix = co_await diagnoseSelected(context, broker, letters);
        if (!fix)
            co_return fix.error();
        if (suggestsFix) {
            letters = std::move(fix->letters);
            choices.action = intended.action;
            choices.change = fix->change;
            choices.changeSource = PlanChoices::ChangeSource::Typed;
            choices.onlyRepaired = !letters.empty();
        }
    }
    const auto draft = co_await selection.draft(*opened, PlannedLetters::of(std::move(letters)), choices);
    if (!draft)
        co_return draft.error();
    if (context->isInterrupted())
        co_return ExitCode::Failed;
    ExitCode code = draft->letters().empty() ? reportNothingToDo(*context) : checkDraft(context->out(), *draft);
    if (code == ExitCode::Done && !draft->letters().empty()) {
        const ReviewedMessages reviewed{.listed = std::make_shared<const EntryList>(selection.selected()),
                                        .filter = selection.filter().line(),
                                        .zone = selection.filter().zone(),
                                        .group = context->arguments().value(u"group"_s)};
        code = co_await remember.prepare(*opened, *draft, reviewed);
    }
    if (code == ExitCode::Done && !draft->letters().empty()) {
        execution.setRecorder([&](qint64 run) { remember.record(run, *execution.check()); });
        (*opened)->listed = std::make_shared<const LoadedList>(selection.list());
        code = co_await execution.execute(draft->plan());
        const ExitCode remembered = co_await remember.result();
        code = code == ExitCode::Done ? remembered : code;
    }
    const bool isIncomplete = code == ExitCode::Done && selection.lacksSome();
    co_return isIncomplete ? ExitCode::Incomplete : code;
}

} // namespace dlo
