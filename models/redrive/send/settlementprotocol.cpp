// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/send/settlementprotocol.h"

#include "redrive/preflight/presencecheck.h"
#include "redrive/outcomes.h"
#include "redrive/send/sendcontext.h"

namespace dlo::settlementprotocol {

namespace {

enum class Protocol : std::uint8_t
{
    //! Queen deletes by address, which can cascade to other dead letters. Only its list shows what is there.
    Delete,
    //! RabbitMQ, SQS and EZGH settle only a message that they have delivered, so it is held before it is copied.
    Acknowledge,
    //! Kafka keeps the record, and a ledger marks it as handled. The ledger also shows what a colleague has just done.
    Mark,
};

Protocol protocolOf(const Action &action)
{
    const Capabilities &can = action.context->can;
    if (can.settlement == Settlement::MarkHandled)
        return Protocol::Mark;
    // An original that stays is only looked up in the list, unless that costs a pass through the queue.
    if (can.removesByReceipt && (action.request.removeOriginal || can.settlement == Settlement::Acknowledge))
        return Protocol::Acknowledge;
    return Protocol::Delete;
}

QCoro::Task<> reserveOrConclude(Action *action)
{
    auto held = co_await action->context->reserve(action);
    if (!held) {
        Error &error = held.error();
        error.mayHaveHappened = false; // nothing was published
        action->conclude(error.kind == ErrorKind::Conflict ? Outcome::Failed : outcomeOf(error), {}, error);
    } else if (!*held) {
        co_await action->context->concludeGone(action);
    }
}

bool needsListCheck(const Action &action)
{
    const SendContext &context = *action.context;
    const DeadLetter &letter = action.request.letter;
    if (action.entry.removesSiblings) {
        const auto cached = context.presence->lookedUp(context.broker(), letter, context.options.listAge);
        const bool isAlone
            = cached && cached->isListed && cached->isComplete && cached->others.empty() && !cached->current;
        return !isAlone;
    }
    return action.request.action == RedriveAction::Republish
        && !context.presence->hasSeen(context.broker(), letter, context.options.listAge);
}

QCoro::Task<> checkInList(Action *action)
{
    using Kind = RemovalDecision::Kind;
    const SendContext &context = *action->context;
    Result<std::optional<RemovalDecision>> decided;
    if (action->entry.removesSiblings)
        decided = co_await context.decideRemoval(action);
    else if (const auto listed = co_await context.isListed(action); !listed)
        decided = fail(listed.error());
    else if (*listed)
        co_return;
    if (!decided) {
        decided.error().mayHaveHappened = false; // of a read
        co_return action->conclude(decided.error());
    }
    const std::optional<RemovalDecision> &decision = *decided;
    if (!decision)
        co_return co_await context.concludeGone(action);
    if (decision->kind == Kind::Refuse || decision->kind == Kind::AlreadySent) {
        action->verdict = decision->applyTo(action->verdict);
        co_return action->conclude(action->verdict.outcome);
    }
    if (const auto prepared = co_await context.prepareRemoval(action, *decision); !prepared) {
        action->cancel(VerdictCode::Journal);
        action->verdict = notBegun(action->verdict, prepared.error());
    } else if (decision->kind == Kind::Defer) {
        action->isRemovalDeferred = true;
    } else {
        action->verdict = decision->applyTo(action->verdict);
    }
}

} // namespace

Check checkOf(const Action &action)
{
    const Protocol protocol = protocolOf(action);
    if (protocol == Protocol::Delete)
        return needsListCheck(action) ? Check::BeforeIntent : Check::None;
    if (action.request.action != RedriveAction::Republish)
        return Check::None;
    return protocol == Protocol::Mark ? Check::AfterIntent : Check::BeforeIntent;
}

QCoro::Task<> check(Action *action)
{
    return protocolOf(*action) == Protocol::Delete ? checkInList(action) : reserveOrConclude(action);
}

bool checkExpires(const Action &action)
{
    return protocolOf(action) == Protocol::Acknowledge;
}

bool isDestructive(const Action &action)
{
    return protocolOf(action) != Protocol::Mark;
}

} // namespace dlo::settlementprotocol
