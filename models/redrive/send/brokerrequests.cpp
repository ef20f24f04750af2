// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/send/brokerrequests.h"

#include "brokers/idempotentsender.h"
#include "brokers/sha256.h"
#include "journal/entries/letterrecord.h"
#include "redrive/copysearch.h"
#include "redrive/preflight/presencecheck.h"
#include "redrive/outcomes.h"
#include "redrive/queueactions.h"
#include "redrive/send/sendcontext.h"
#include "brokers/messageidentity.h"
#include "redrive/copylookup.h"
#include "redrive/send/surplusrows.h"

#include <QDateTime>

namespace dlo::brokerrequests {

namespace {

//! A cached list still shows the dead letters that were deleted with this one.
void noteCascade(Action *action)
{
    action->verdict.takesOthers = action->verdict.takesOthers || action->entry.removesSiblings;
    if (action->verdict.removed && action->verdict.takesOthers)
        action->context->presence->noteRemoved(action->verdict.letter);
}

void accept(Action *action)
{
    if (action->isRemovalDeferred)
        action->conclude(Outcome::SentNotRemoved, VerdictCode::RemovalDeferred);
    else if (action->request.removes())
        action->stage = Action::Stage::Accepted;
    else
        action->conclude(Outcome::Done);
}

//! Scans the destination for a copy whose response was lost with \a error.
QCoro::Task<> findLostCopy(Action *action, EpochMs sentAt, Error error)
{
    const SendContext &context = *action->context;
    action->interruptLane();
    CopySearch::Push push{.to = action->verdict.to,
                          .transactionId = action->verdict.newTransactionId,
                          .headers = action->message.headers,
                          .sentAt = sentAt,
                          .isRepeat = true,
                          .isStopped = [&context] { return context.stopReason() != VerdictCode::None; }};
    CopySearch::Finding found;
    if (context.broker() && error.kind != ErrorKind::Cancelled)
        found = co_await context.redriver->copySearch()->find(context.broker(), std::move(push));
    if (found.code == VerdictCode::AlreadyThere) {
        action->verdict.newMessageId = found.messageId;
        accept(action);
    } else if (found.code == VerdictCode::NotStored) {
        error.mayHaveHappened = false;
        action->conclude(Outcome::Failed, found.code, error);
    } else {
        action->conclude(error);
    }
}

//! The broker has reported a duplicate, or may have dropped one silently. Only our own earlier attempt counts as sent.
QCoro::Task<> checkDuplicate(Action *action, PushStatus status, bool hasKey)
{
    const QPointer<Journal> &journal = action->context->journal;
    const bool isReported = status == PushStatus::Duplicate;
    if (!isReported && !action->isRecovery) { // such a broker returns the message ID of the earlier copy
        Result<bool> isStored = fail(noJournalError());
        if (journal)
            isStored = co_await journal->storedBefore(action->entry.id, action->verdict.newMessageId);
        if (!isStored)
            co_return action->conclude(Outcome::Unknown, VerdictCode::Journal, isStored.error());
        if (*isStored)
            co_return action->conclude(Outcome::Duplicate);
    }
    bool isOurs = action->isRecovery && !hasKey; // with a key, this was the response to the first attempt too
    if (!isOurs && journal)
        isOurs = (co_await journal->sentBefore(action->entry.id)).value_or(false);
    if (isReported && !isOurs)
        co_return action->conclude(Outcome::Duplicate);
    if (isOurs)
        action->verdict.code = isReported ? VerdictCode::AlreadyThere : VerdictCode::SameId;
    accept(action);
}

//! Of a duplicate: the broker names the message that has the transaction ID.
bool mayBeOriginal(const Action &action, const PushReceipt &receipt)
{
    const QString &original = action.request.letter.messageId;
    return original.isEmpty() || !timeInId(receipt.messageId) || receipt.messageId == original;
}

//! The broker still remembers the original, so it has dropped an earlier attempt too.
void concludeIdRemembered(Action *action, const PushReceipt &receipt)
{
    const bool isCertain = !action->isRecovery || receipt.messageId == action->request.letter.messageId;
    action->verdict.newMessageId.clear();
    if (isCertain)
        action->conclude(Outcome::Failed, {},
                         Error{.kind = ErrorKind::Rejected, .code = QStringLiteral("id-remembered")});
    else
        action->conclude(Outcome::Unknown, VerdictCode::TooLate);
}

/*! Recovery repeats the key. A colleague who republishes the same copy of the same dead letter has it too, so the copy
    arrives once. Every other action has its own.*/
QCoro::Task<Result<PushReceipt>> pushWithKey(const Action *action)
{
    const SendContext &context = *action->context;
    if (!context.journal)
        co_return fail(noJournalError());
    const QByteArray entry = QByteArray::number(action->entry.id) + ' ' + action->message.transactionId.toUtf8();
    SendKey key{.text = Sha256::hmac(context.journal->idKey().reveal(), {"send ", entry}).toHex()};
    if (action->isRecovery || action->request.overrides.sendsAgain())
        key.isDeliberateRepeat = (co_await context.journal->sentBefore(action->entry.id)).value_or(false);
    if (const PushItem &item = action->message;
        action->entry.action == RedriveAction::Republish && !key.isDeliberateRepeat) {
        const QByteArray address
            = QStringList{item.to.queue, item.to.partition, item.transactionId}.join(u'\n').toUtf8();
        key.text = Sha256::hmac(address, {writeHeadersRecord(item.headers), item.payload}).toHex();
    }
    IdempotentSender *sender = IdempotentSender::of(context.broker());
    if (!sender)
        co_return fail(closedError());
    co_return co_await sender->pushOnce(action->message, std::move(key));
}

QCoro::Task<> publish(Action *action)
{
    const SendContext &context = *action->context;
    const bool isFindable = context.broker()->copyFinder() != nullptr;
    const EpochMs sentAt = QDateTime::currentMSecsSinceEpoch();
    const bool hasKey = IdempotentSender::of(context.broker()) != nullptr;
    auto pushing = hasKey ? pushWithKey(action) : context.broker()->push(action->message);
    const auto receipt = co_await pushing;
    if (!receipt && receipt.error().code == ErrorCode::Withdrawn)
        co_return action->conclude(receipt.error());
    if (!receipt && isFindable && receipt.error().mayHaveHappened)
        co_return co_await findLostCopy(action, sentAt, receipt.error());
    if (!receipt && isFindable && action->isRecovery) // a scan has proven that the first attempt failed too
        co_return action->conclude(Outcome::Failed, VerdictCode::NotStored, receipt.error());
    if (!receipt) // which says nothing about an earlier attempt
        co_return action->conclude(action->isRecovery ? Outcome::Unknown : outcomeOf(receipt.error()), {},
                                   receipt.error());
    if (!receipt->transactionId.isEmpty() && receipt->transactionId != action->verdict.newTransactionId)
        co_return action->conclude(Outcome::Unknown, VerdictCode::OtherTransaction);
    action->verdict.newMessageId = receipt->messageId;
    action->wasOvertaken = receipt->wasOvertaken;
    if (receipt->status == PushStatus::Buffered)
        co_return action->conclude(Outcome::Unknown, VerdictCode::Buffered);
    if (receipt->status == PushStatus::Duplicate && action->keepsId() && mayBeOriginal(*action, *receipt))
        co_return concludeIdRemembered(action, *receipt);
    const bool dropsSilently = context.can.deduplication != Deduplication::None && !context.can.tellsDuplicates
        && !receipt->transactionId.isEmpty();
    if (receipt->status == PushStatus::Duplicate || dropsSilently)
        co_return co_await checkDuplicate(action, receipt->status, hasKey);
    if (action->isRecovery)
        action->verdict.code = hasKey ? VerdictCode::SameId : VerdictCode::SentNow;
    accept(action);
}

//! The first attempt has taken effect while recovery repeated it, or somebody has removed the dead letter.
QCoro::Task<> concludeOvertakenReplay(Action *action, ReplayStatus status)
{
    const SendContext *context = action->context.get();
    const DeadLetter &letter = action->request.letter;
    const QString id = context->broker() ? context->broker()->replayTransactionId(letter.key()) : QString();
    CopyPresence copy = CopyPresence::Found;
    if (status == ReplayStatus::Gone)
        copy = co_await lookUpMessage(context, letter.address, id);
    action->verdict.letterGone = true;
    if (copy != CopyPresence::Found)
        co_return action->conclude(Outcome::Gone, VerdictCode::GoneUnproven);
    action->verdict.newTransactionId = id;
    action->conclude(Outcome::Done, VerdictCode::ReplayFound);
}

QCoro::Task<> replay(Action *action)
{
    Replayer *replayer = action->context->broker()->replayer();
    if (!replayer)
        co_return action->conclude(missingAbilityError());
    const auto receipt = co_await replayer->replay(action->request.letter, action->request.to);
    if (!receipt && action->isRecovery) // which says nothing about the first attempt
        co_return action->conclude(Outcome::Unknown, {}, receipt.error());
    if (!receipt)
        co_return action->conclude(receipt.error());
    if (action->isRecovery && (receipt->status == ReplayStatus::Gone || receipt->status == ReplayStatus::Duplicate))
        co_return co_await concludeOvertakenReplay(action, receipt->status);
    Verdict &verdict = action->verdict;
    verdict.newTransactionId = receipt->newTransactionId;
    verdict.newMessageId = receipt->newMessageId;
    if (!receipt->to.queue.isEmpty())
        verdict.to = receipt->to;
    verdict.removed = receipt->rowRemoved;
    verdict.letterGone = receipt->rowRemoved || receipt->status == ReplayStatus::Moved;
    noteCascade(action);
    switch (receipt->status) {
    case ReplayStatus::Moved: // whoever else removed the row may have replayed it too
        co_return action->conclude(Outcome::Done, verdict.removed ? VerdictCode::None : VerdictCode::GoneMeanwhile);
    case ReplayStatus::CopiedNotRemoved:
        co_return action->conclude(Outcome::SentNotRemoved);
    case ReplayStatus::Duplicate:
        co_return action->conclude(Outcome::Duplicate);
    case ReplayStatus::Gone:
        co_return co_await action->context->concludeGone(action);
    case ReplayStatus::Buffered:
        break;
    }
    action->conclude(Outcome::Unknown, VerdictCode::Buffered);
}

} // namespace

QCoro::Task<> send(Action *action)
{
    switch (action->request.action) {
    case RedriveAction::Replay:
        return replay(action);
    case RedriveAction::Remove:
        return settle(action);
    case RedriveAction::Purge:
        return queueactions::purge(action);
    case RedriveAction::MoveAll:
        return queueactions::move(action);
    case RedriveAction::Republish:
    case RedriveAction::Push:
        break;
    }
    return publish(action);
}

QCoro::Task<> settle(Action *action)
{
    Verdict &verdict = action->verdict;
    if (!action->context->broker())
        co_return action->conclude(Outcome::SentNotRemoved, VerdictCode::NotConnected);
    const bool discards = verdict.action == RedriveAction::Remove;
    Handling handling{.state = discards ? HandledState::Discarded : HandledState::Redriven,
                      .reason = action->request.reason};
    if (!discards && handling.reason.isEmpty())
        handling.reason
            = QStringLiteral("→ ") + (verdict.newMessageId.isEmpty() ? verdict.to.queue : verdict.newMessageId);
    auto receipt = co_await action->context->lease->settleAs(action->request.letter, handling);
    // A stop ends every wait for the rate limit, but the original of an accepted copy is worth a brief one.
    if (!receipt && !discards && receipt.error().kind == ErrorKind::RateLimited && !receipt.error().mayHaveHappened)
        receipt = co_await action->context->lease->settleAs(action->request.letter, handling);
    if (!receipt && discards)
        co_return action->conclude(receipt.error());
    if (!receipt)
        co_return action->conclude(Outcome::SentNotRemoved, {}, receipt.error());
    verdict.letterGone = true;
    verdict.removed = receipt->status != RemoveStatus::Gone;
    noteCascade(action);
    if (discards && !verdict.removed)
        co_return co_await action->context->concludeGone(action);
    verdict.rowsRemoved = receipt->rows;
    if (receipt->rows > 1 + verdict.otherGroups.size())
        co_await surplusrows::recover(action);
    // It was there right before the copy was published, so whoever removed it may have redriven it too.
    const auto gone = action->isRecovery ? VerdictCode::WasGone : VerdictCode::GoneMeanwhile;
    action->conclude(Outcome::Done, verdict.removed ? VerdictCode::None : gone);
}

} // namespace dlo::brokerrequests
