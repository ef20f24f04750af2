// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preconditions.h"

#include <algorithm>

namespace dlo::preconditions {

namespace {

VerdictCode destinationRefusal(const RedriveRequest &request, const Broker &broker)
{
    const Destination to = request.destination();
    const Destination home = request.letter.home();
    if (request.pushes() && to.queue.isEmpty())
        return VerdictCode::NoDestination;
    if (isMistyped(to.queue, home.queue) || isMistyped(to.partition, home.partition))
        return VerdictCode::InvalidDestination;
    if (broker.info().capabilities.numbersPartitions && request.action == RedriveAction::Republish
        && !to.partition.isEmpty() && to.partition != QString::number(to.partition.toUInt()))
        return VerdictCode::InvalidDestination;
    // Without a source its home is the dead-letter queue itself, which would be no redrive.
    if (request.action == RedriveAction::Republish && broker.info().capabilities.deadLetterQueues
        && broker.canonicalName(to.queue).value_or(to.queue) == request.letter.address.queue)
        return request.letter.sourceQueue.isEmpty() ? VerdictCode::NoSource : VerdictCode::DestinationIsDlq;
    return VerdictCode::None;
}
} // namespace

bool isMistyped(const QString &name, const QString &own)
{
    const auto isControl = [](QChar c) { return c.category() == QChar::Other_Control; };
    return name != own && (name != name.trimmed() || std::ranges::any_of(name, isControl));
}

Permission ability(const Capabilities &can, RedriveAction action, bool elsewhere, bool removeOriginal)
{
    switch (action) {
    case RedriveAction::Replay:
        return can.can(elsewhere ? Ability::ReplayElsewhere : Ability::Replay);
    case RedriveAction::Republish:
        return can.can(can.can(Ability::Push) && removeOriginal ? Ability::Remove : Ability::Push);
    case RedriveAction::Push:
        return can.can(Ability::Push);
    case RedriveAction::Purge:
        return can.can(Ability::Purge);
    case RedriveAction::MoveAll:
        return can.can(elsewhere ? Ability::MoveAllElsewhere : Ability::MoveAll);
    case RedriveAction::Remove:
        break;
    }
    return can.can(Ability::Remove);
}

VerdictCode refusal(const RedriveRequest &request, const Broker &broker)
{
    const BrokerInfo &info = broker.info();
    if (info.identity.contradicts(request.account))
        return VerdictCode::OtherAccount;
    if (isOfAll(request.action)
        || !ability(info.capabilities, request.action, request.to.has_value(), request.removeOriginal))
        return VerdictCode::NotPermitted;
    if (request.copy.restores && (request.action != RedriveAction::Push || !info.capabilities.deadLetterQueues))
        return VerdictCode::NotPermitted;
    if (!request.letter.handling.isOpen() && request.action != RedriveAction::Push)
        return VerdictCode::AlreadyHandled;
    if (const auto code = destinationRefusal(request, broker); code != VerdictCode::None)
        return code;
    if (request.action == RedriveAction::Replay && request.letter.bodyNotKept)
        return VerdictCode::BodyNotKept;
    // Such a replay sends what the list shows, so it would replace the message with null.
    if (request.action == RedriveAction::Replay && !request.letter.payload.isPresent()
        && request.letter.protection == Protection::Plain
        && info.capabilities.replayed.of(Trait::Payload).why == FateReason::BrokerReprints)
        return VerdictCode::NoPayload;
    const Permission addressable = request.removes() ? broker.addressable(request.letter) : Permission{Reason::None};
    if (addressable)
        return VerdictCode::None;
    return addressable.reason == Reason::ReceivingMovesLetters ? VerdictCode::ReceivingMovesLetters
                                                               : VerdictCode::NotAddressable;
}

RemovalReach reach(const Capabilities &can, RedriveAction action, bool removeOriginal)
{
    // A move takes its own row only (queen-http.md 3.2); the older replay ends with an ordinary delete (3.1).
    const bool moves = action == RedriveAction::Replay && can.replay != ReplayKind::PushThenDelete;
    return moves || !removesLetter(action, removeOriginal) ? RemovalReach::RowOnly : can.removal;
}

bool isDoubtResolvable(const Capabilities &can, RedriveAction action)
{
    if (can.identity == Identity::Weak && action != RedriveAction::Push)
        return false;
    if (action == RedriveAction::Replay)
        return can.replay != ReplayKind::PushThenDelete;
    return action == RedriveAction::Remove || can.pushed.isFindable
        || (can.deduplication != Deduplication::None && can.tellsDuplicates && !can.removesByReceipt);
}

JournalEntry claim(const RedriveRequest &request, const BrokerInfo &info)
{
    JournalEntry entry;
    entry.account = request.account.isEmpty() ? info.identity.toString() : request.account;
    entry.action = request.action;
    entry.letter = request.letter.key();
    entry.to = request.destination();
    if (request.action == RedriveAction::Remove
        || (request.action == RedriveAction::Republish && info.capabilities.settlement == Settlement::MarkHandled))
        entry.reason = request.reason;
    entry.removesOriginal = request.removes();
    entry.removesSiblings = reach(info.capabilities, request.action, request.removeOriginal) != RemovalReach::RowOnly;
    entry.knowsSentBefore = request.overrides.sendsAgain();
    if (request.action != RedriveAction::Push && !request.letter.bodyNotKept)
        entry.listedPayload = request.letter.payload;
    entry.listedProtection = request.letter.protection;
    return entry;
}

} // namespace dlo::preconditions
