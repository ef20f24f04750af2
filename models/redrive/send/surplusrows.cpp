// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/send/surplusrows.h"

#include "redrive/removalguard.h"
#include "redrive/send/sendcontext.h"

#include <algorithm>
#include <ranges>

namespace dlo::surplusrows {

namespace {

//! Stands for the row that was deleted. Its consumer group and error are lost with it.
DeadLetter surplusRowOf(DeadLetter message, const Action &action, bool isOwnCopy)
{
    const DeadLetter &known = action.request.letter;
    message.rowId = QStringLiteral("%1+%2").arg(known.rowId, message.sequence);
    message.messageId = isOwnCopy ? action.verdict.newMessageId : QString();
    message.transactionId = known.transactionId;
    message.address = known.address;
    message.address.group = isOwnCopy ? known.address.group : QString();
    message.sourceQueue = known.sourceQueue;
    message.failedAt = clockOf(action.context->broker()).now();
    message.error.clear();
    if (message.protection == Protection::Plain && known.protection != Protection::Envelope)
        message.protection = known.protection;
    return message;
}

} // namespace

bool isSurplusRow(const LetterKey &key)
{
    return !key.group.isEmpty() && key.rowId.contains(u'+');
}

QCoro::Task<> recover(Action *action)
{
    const SendContext &context = *action->context;
    Verdict &verdict = action->verdict;
    const qsizetype surplus = verdict.rowsRemoved.value_or(0) - 1 - verdict.otherGroups.size();
    const DeadLetter &known = action->request.letter;

    std::vector<DeadLetter> stored;
    if (Broker *broker = context.broker())
        stored = (co_await broker->storedWithId(known)).value_or(stored);
    const bool hasCopy = action->keepsId() && verdict.to == known.home();
    if (stored.empty()) { // the likeliest message is one that this action has at hand
        DeadLetter &likeliest = stored.emplace_back(action->kept.value_or(known));
        if (hasCopy && !action->message.payload.isEmpty())
            likeliest.payload = Slice::of(action->message.payload);
    }

    // No row tells which of them has failed, so the newest are kept.
    RemovalDecision removed;
    for (const DeadLetter &message : stored | std::views::reverse | std::views::take(surplus)) {
        const bool isOwnCopy = hasCopy && removed.takenAlong.empty();
        removed.takenAlong.push_back({.letter = surplusRowOf(message, *action, isOwnCopy)});
    }
    const DeadLetter newest = removed.takenAlong.front().letter;
    verdict.takesOthers = true;
    verdict.alsoRemoved += newest.address.group;
    verdict.alsoRemoved += QStringList(surplus - 1);
    if (const auto saved = co_await context.prepareRemoval(action, std::move(removed)); !saved) {
        verdict.code = VerdictCode::Journal;
        verdict.error = saved.error();
    }
    if (hasCopy && context.journal) // otherwise the redrive would seem to have held
        std::ignore = co_await context.journal->noteDiedAgain(action->entry.id, newest.key(), *newest.failedAt,
                                                              MatchedBy::TransactionId);
}

} // namespace dlo::surplusrows
