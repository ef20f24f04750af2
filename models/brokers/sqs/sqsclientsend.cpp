// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// The part of SqsClient that sends and deletes messages.

#include "brokers/sqs/sqsclient.h"

#include "brokers/sqs/sqslimits.h"
#include "core/offload.h"
#include "brokers/sqs/sqserrors.h"
#include "brokers/hiddensecrets.h"

#include <QPointer>
#include <QUuid>
#include <QScopeGuard>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

//! The handle was good for a while only; nothing was deleted.
bool isStaleHandle(const Error &error, bool fifo)
{
    if (error.mayHaveHappened)
        return false;
    // FIFO queues refuse an old handle with a code that they have for many things (brokers-http.md section 2.4).
    return error.code == u"ReceiptHandleIsInvalid" || error.code == u"InvalidIdFormat"
        || (fifo && (error.code == u"InvalidParameterValue" || error.code == u"InvalidParameterValueException"));
}

//! What of \a item the queue would not take, apart from its payload.
std::optional<Error> refusalOf(const PushItem &item, const QueueFacts &queue)
{
    const auto problems = headerrules::problems(sqsCapabilities().headers, item.headers, {});
    if (!problems.empty())
        return rejected(problems.front().code, u"row %1"_s.arg(problems.front().row));
    if (const auto problem = attributeProblem(item.headers))
        return rejected(problem->code, u"row %1"_s.arg(problem->row));
    if (queue.fifo && item.to.partition.isEmpty())
        return rejected(u"fifo-needs-group"_s);
    if (!item.to.partition.isEmpty() && !isToken(item.to.partition))
        return rejected(u"partition-invalid"_s);
    if (queue.fifo && !item.transactionId.isEmpty() && !isToken(item.transactionId))
        return rejected(u"transaction-id-invalid"_s);
    return std::nullopt;
}

} // namespace

//! Of a FIFO queue, an id that was there before means that the broker dropped what was sent; a standard queue never
//! does.
PushReceipt SqsClient::receiptOf(const Sent &sent, const PushItem &item, const Outgoing &message)
{
    const bool fifo = !message.deduplicationId.isEmpty();
    const bool known = fifo && m_ids.contains(item.to.queue + u'/' + sent.messageId);
    noteId(item.to.queue, sent.messageId);
    return {.status = known ? PushStatus::Duplicate : PushStatus::Queued,
            .transactionId = message.deduplicationId,
            .messageId = sent.messageId,
            .to = item.to};
}

// NOLINTBEGIN(performance-unnecessary-value-param): a coroutine outlives references

QCoro::Task<Result<void>> SqsClient::accepts(Destination to, qsizetype bytes)
{
    const auto catalogue = m_catalogue;
    const auto facts = co_await withoutSecrets(hidden(), catalogue->knownFacts(to.queue));
    if (!facts)
        co_return fail(facts.error());
    if (const auto error = refusalOf({.to = to}, *facts))
        co_return fail(*error);
    if (const auto most = facts->longestMessage.value_or(longestMessage); bytes > most)
        co_return fail(rejected(u"too-large"_s));
    co_return Result<void>();
}

QCoro::Task<Result<PushReceipt>> SqsClient::pushAsTold(PushItem item)
{
    const QPointer<SqsClient> alive(this);
    const auto link = m_link;
    const auto catalogue = m_catalogue;
    const auto facts = co_await catalogue->knownFacts(item.to.queue);
    if (!facts)
        co_return fail(facts.error());
    item.to.queue = facts->name;
    if (const auto error = refusalOf(item, *facts))
        co_return fail(*error);
    const auto room = std::min(facts->longestMessage.value_or(longestMessage), longestMessage) - sizeOf(item.headers);
    const auto refusal
        = co_await offload(item.payload, [room](const QByteArray &payload) { return payloadRefusal(payload, room); });
    if (refusal)
        co_return fail(rejected(refusal->code, u"byte %1"_s.arg(refusal->offset)));
    Outgoing message{.queueUrl = facts->url,
                     .body = item.payload,
                     .attributes = item.headers,
                     .group = item.to.partition,
                     .deduplicationId = facts->fifo ? item.transactionId : QString()};
    if (facts->fifo && message.deduplicationId.isEmpty())
        message.deduplicationId = QUuid::createUuid().toString(QUuid::WithoutBraces);
    const auto answer = co_await link->send({.operation = operation::sendMessage,
                                             .body = writeSend(message),
                                             .queueUrl = facts->url,
                                             .intent = Intent::Change});
    if (!answer)
        co_return fail(answer.error());
    const auto sent = readSent(*answer, message);
    if (!sent)
        co_return fail(unknownOutcome(sent.error(), Intent::Change, 200));
    if (!alive) // it was sent all the same
        co_return PushReceipt{.transactionId = message.deduplicationId, .messageId = sent->messageId, .to = item.to};
    co_return receiptOf(*sent, item, message);
}

//! That of the letter's queue, if it may be received from.
QCoro::Task<Result<std::shared_ptr<SqsHold>>> SqsClient::holdFor(DeadLetter letter)
{
    if (!addressable(letter))
        co_return fail(rejected(u"cannot-be-addressed"_s));
    const auto catalogue = m_catalogue;
    const auto hold = holdOf(letter.address.queue);
    const bool mayMoveLetters = m_readAnyway.contains(letter.address.queue);
    const auto queue = co_await catalogue->knownFacts(letter.address.queue);
    if (!queue)
        co_return fail(queue.error());
    if (!queue->deadLetterArn.isEmpty() && !mayMoveLetters)
        co_return fail(rejected(u"reading-moves-letters"_s));
    co_return hold;
}

QCoro::Task<Result<bool>> SqsClient::reserveAsTold(DeadLetter letter)
{
    noteIds({letter}); // receiptOf() must know them also where no list was read
    const auto hold = co_await holdFor(letter);
    if (!hold)
        co_return fail(hold.error());
    const auto found = co_await (*hold)->find(letter.rowId);
    co_return found.transform([](const SqsHold::Found &each) { return !each.gone; });
}

void SqsClient::release(const DeadLetter &letter)
{
    holdOf(letter.address.queue)->release(letter.rowId);
}

/*! Only the handle of what is held now is used: one of an earlier receive may have been overtaken by another, and a
   standard queue says yes to an old one without deleting (brokers-http.md section 2.4). */
QCoro::Task<Result<RemoveReceipt>> SqsClient::removeAsTold(DeadLetter letter)
{
    constexpr int mostTries = 3;
    const auto link = m_link;
    const auto catalogue = m_catalogue;
    const auto allowed = co_await holdFor(letter);
    if (!allowed)
        co_return fail(allowed.error());
    const auto &hold = *allowed;
    const auto releasing = qScopeGuard([&] { hold->release(letter.rowId); });
    for (int attempt = 1;; ++attempt) {
        const auto found = co_await hold->find(letter.rowId);
        if (!found)
            co_return fail(found.error());
        if (found->gone)
            co_return RemoveReceipt{.status = RemoveStatus::Gone};
        if (link->isClosed())
            co_return fail(closedError());
        const auto facts = co_await catalogue->knownFacts(letter.address.queue);
        if (!facts)
            co_return fail(facts.error());
        const auto answer = co_await link->send({.operation = operation::deleteMessage,
                                                 .body = writeDelete(facts->url, found->handle),
                                                 .queueUrl = facts->url,
                                                 .intent = Intent::Change});
        const auto done = answer ? readNothing(*answer) : Result<void>();
        const bool isStale = !answer && isStaleHandle(answer.error(), facts->fifo);
        if (answer || isStale || answer.error().mayHaveHappened)
            hold->forget(letter.rowId);
        if (!done)
            co_return fail(unknownOutcome(done.error(), Intent::Change, 200));
        if (answer)
            co_return RemoveReceipt{};
        if (attempt >= mostTries || !isStale)
            co_return fail(answer.error());
    }
}

QCoro::Task<Result<PurgeReceipt>> SqsClient::purgeAsTold(QString queue, std::optional<QString> group)
{
    if (queue.isEmpty() || (group && group->isEmpty()))
        co_return fail(rejected(u"empty-name"_s));
    if (const auto name = canonicalName(queue); !name)
        co_return fail(name.error());
    if (group)
        co_return fail({.kind = ErrorKind::RouteMissing, .code = u"not-in-this-version"_s});
    const auto link = m_link;
    const auto catalogue = m_catalogue;
    // Asked anew: a queue that was deleted and made again may not be the one that the person saw.
    const auto facts = co_await catalogue->facts(queue);
    if (!facts)
        co_return fail(facts.error());
    const auto answer = co_await link->send({.operation = operation::purgeQueue,
                                             .body = writeQueueUrl(facts->url),
                                             .queueUrl = facts->url,
                                             .intent = Intent::Change});
    if (!answer)
        co_return fail(answer.error());
    if (const auto done = readNothing(*answer); !done)
        co_return fail(unknownOutcome(done.error(), Intent::Change, 200));
    co_return PurgeReceipt{};
}

// NOLINTEND(performance-unnecessary-value-param)

} // namespace dlo::sqs
