// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/draft/planwarnings.h"

#include "command/preflightoutput.h"
#include "command/stoponinterrupt.h"
#include "redrive/preconditions.h"
#include "redrive/preflight/frameworkcheck.h"
#include "redrive/preflight/overtakecheck.h"
#include "redrive/preflight/recentredrives.h"
#include "views/text/preflightsentences.h"

#include <QCoroFuture>
#include <QtConcurrentRun>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Counts what \a rules do to the messages that \a plan would publish. For a worker.
PreflightReport countRepublished(const RedrivePlan &plan, const RepublishRules &rules, const std::stop_token &stop)
{
    PreflightReport report;
    for (std::size_t row = 0; plan.pushes() && row < plan.letters.size() && !stop.stop_requested(); ++row) {
        if (const auto request = plan.requestFor(plan.letters[row], rules))
            report.republished.add(rules.messageOf(*request), request->destination().queue);
        else if (request.error().code == VerdictCode::DoesNotApply)
            ++report.refusals[request.error()];
    }
    FrameworkCheck::proposeMapping(report, plan, rules, stop);
    return report;
}

//! For a plan without a change. Reading its messages has recorded the repeat failures among them.
QCoro::Task<> warnOfRecentFailures(CommandContext *context, Broker *broker, const SavedPlan *plan)
{
    const auto history = context->historyOf(*broker);
    RecentRedrives::Query query{.broker = history.second,
                                .rules = RepublishRules::of(broker),
                                .letters = plan->letters,
                                .now = QDateTime::currentMSecsSinceEpoch()};
    for (quint32 row = 0; const DeadLetter &letter : plan->letters) {
        if (knownRedrives(letter) > 0)
            query.redriven.insert(row);
        query.unchanged[plan->head.to.value_or(letter.home()).queue].push_back(row++);
    }
    const RecentRedrives recent = co_await RecentRedrives::read(history.first, std::move(query));
    Findings findings;
    recent.describe(findings);
    for (const Finding &finding : findings)
        preflightoutput::show(context->out(), finding);
}

QCoro::Task<> warnOfDestination(CommandOutput *out, Broker *broker, const SavedPlan *plan)
{
    const Destination to = *plan->head.to;
    const auto isMistyped = [&to](const DeadLetter &letter) {
        const Destination home = letter.home();
        return preconditions::isMistyped(to.queue, home.queue)
            || preconditions::isMistyped(to.partition, home.partition);
    };
    if (std::ranges::any_of(plan->letters, isMistyped)) {
        const LetterRefusal refusal{VerdictCode::InvalidDestination};
        out->warn(codeName(refusal), sentences::ofRefusal(refusal) + u" The run will refuse it."_s);
    } else if (!broker->info().capabilities.deadLetterQueues) {
        const auto queues = co_await broker->queues();
        if (queues && !std::ranges::contains(*queues, to.queue, &Queue::name))
            preflightoutput::show(*out, {finding::newQueue, 0, {namelist::quoted({to.queue})}});
    }
}

} // namespace

QCoro::Task<PreflightReport> warnOfPlan(CommandContext *context, Broker *broker, SavedPlan plan, LoadedList list)
{
    const Capabilities can = broker->info().capabilities;
    if (plan.head.action == RedriveAction::Replay && !can.can(Ability::Replay))
        context->out().warn(
            u"no-replay"_s,
            u"This connection cannot replay messages, so the run will refuse them. Use --action republish."_s);
    if (plan.head.to)
        co_await warnOfDestination(&context->out(), broker, &plan);
    // Where reading has no side effects, the run finds out by itself what it overtakes.
    if (plan.head.action != RedriveAction::Remove && list.entries) {
        const auto [journal, brokerKey] = context->historyOf(*broker);
        const OriginalPlaces places = co_await OriginalPlaces::read(journal, brokerKey, broker->failureRules());
        const Findings found = co_await Overtaking::describe(
            Overtaking::inList(plan.letters, *list.entries, RedriveLanes::orderOf(can), places), broker, plan.letters);
        for (const Finding &finding : found)
            preflightoutput::show(context->out(), finding);
    }
    if (plan.head.action != RedriveAction::Remove && plan.head.change == Change())
        co_await warnOfRecentFailures(context, broker, &plan);
    if (!can.deadLetterQueues)
        co_return PreflightReport();
    auto counting
        = QtConcurrent::run(countRepublished, plan.redrivePlan(), RepublishRules::of(broker), stopOnInterrupt(context));
    co_return co_await qCoro(counting).takeResult();
}

} // namespace dlo
