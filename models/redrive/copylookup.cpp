// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/copylookup.h"

#include "journal/entries/earliercopy.h"
#include "redrive/copysearch.h"

#include <QCoroTimer>

#include <algorithm>

namespace dlo {

namespace {

using LookupClock = std::chrono::steady_clock;

//! An earlier copy shows that copies can be found. Retention works through each partition from its oldest message.
QCoro::Task<bool> findsOlderMessages(const Action *action)
{
    const SendContext *context = action->context.get();
    const auto earlier = (co_await earlierCopy(context->journal, action->entry)).value_or(std::nullopt);
    if (!earlier || !context->journal)
        co_return false;
    const auto other = co_await context->journal->kept(earlier->id);
    if (!other)
        co_return false;
    if (co_await lookUpMessage(context, other->address, earlier->newTransactionId) != CopyPresence::Found)
        co_return false;
    const DeadLetter &letter = action->request.letter;
    if (other->address.partitionId == letter.address.partitionId)
        co_return true;
    co_return co_await lookUpMessage(context, letter.address, letter.transactionId) == CopyPresence::Found;
}

//! The original has the same ID, so only a message from after its failure is the copy.
QCoro::Task<CopyPresence> lookUpKeptId(const Action *action)
{
    const DeadLetter &letter = action->request.letter;
    if (!action->context->broker())
        co_return CopyPresence::Unknown;
    const auto stored = co_await action->context->broker()->storedWithId(letter);
    if (!stored || stored->empty())
        co_return CopyPresence::Unknown;
    if (stored->back().enqueuedAt <= letter.failedAt)
        co_return CopyPresence::Absent;
    const EpochMs sentAt = clockOf(action->context->broker()).fromLocal(action->entry.at);
    co_return repeatmatch::failedAfter(stored->back().enqueuedAt.value_or(0), sentAt) ? CopyPresence::Found
                                                                                      : CopyPresence::Unknown;
}

LookupClock::time_point settledAt(const JournalEntry &entry, const RecoveryPass &pass, std::chrono::milliseconds limit)
{
    using std::chrono::milliseconds;
    constexpr milliseconds inBroker = std::chrono::seconds(30); // Queen's default statement timeout
    constexpr milliseconds inTunnel = std::chrono::seconds(3); // a stalled one delivers when the link returns
    const milliseconds idle(std::max<qint64>(0, pass.begunAt - entry.changedAt));
    return std::max(pass.begun + std::min(inBroker - idle, limit), *pass.firstLookup + std::min(inTunnel, limit));
}

} // namespace

//! Broker::details() returns its argument when the message is not there, so it is given only the ID and the address.
QCoro::Task<CopyPresence> lookUpMessage(const SendContext *context, Address address, QString transactionId)
{
    if (!context->broker() || transactionId.isEmpty())
        co_return CopyPresence::Unknown;
    DeadLetter wanted;
    wanted.transactionId = transactionId;
    wanted.address = std::move(address);
    const bool isAddressable = bool(context->broker()->addressable(wanted));
    const auto found = co_await context->broker()->details(std::move(wanted));
    if (!found || found->transactionId != transactionId)
        co_return CopyPresence::Unknown;
    if (found->enqueuedAt || found->payload.isPresent() || !found->messageId.isEmpty())
        co_return CopyPresence::Found;
    co_return isAddressable ? CopyPresence::Absent : CopyPresence::Unknown;
}

QCoro::Task<CopyPresence> lookUpCopy(const Action *action, RecoveryPass *pass)
{
    using namespace std::chrono_literals;
    const SendContext *context = action->context.get();
    const JournalEntry &entry = action->entry;
    const DeadLetter &letter = action->request.letter;
    if (entry.to != letter.home() || letter.transactionId.isEmpty())
        co_return CopyPresence::Unknown;
    for (;;) {
        const auto askedAt = LookupClock::now();
        auto lookup
            = action->keepsId() ? lookUpKeptId(action) : lookUpMessage(context, letter.address, entry.newTransactionId);
        const CopyPresence presence = co_await lookup;
        if (presence != CopyPresence::Absent)
            co_return presence;
        pass->firstLookup = pass->firstLookup.value_or(LookupClock::now());
        if (mayHaveHiddenCopy(entry))
            co_return CopyPresence::Unknown;
        const bool findsOlder = co_await findsOlderMessages(action);
        if (!findsOlder || context->stopReason() != VerdictCode::None)
            co_return CopyPresence::Unknown;
        const auto due = settledAt(entry, *pass, context->redriver->copySearch()->settleLimit());
        if (askedAt >= due)
            co_return CopyPresence::Absent;
        if (const auto now = LookupClock::now(); due > std::max(pass->announcedWait, now) + 1s) {
            pass->announcedWait = due;
            Q_EMIT context->redriver->awaitingCopy(std::chrono::ceil<std::chrono::milliseconds>(due - now));
        }
        while (LookupClock::now() < due && context->stopReason() == VerdictCode::None)
            co_await QCoro::sleepFor(100ms);
    }
}

} // namespace dlo
