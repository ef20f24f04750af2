// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqslease.h"

#include "base/core/errorcode.h"

#include <QScopeGuard>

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

} // namespace

SqsLease::SqsLease(std::shared_ptr<SqsConnection> connection)
    : m_sqs(std::move(connection))
{ }

SqsLease::~SqsLease()
{
    for (const auto &[queue, rowId] : std::as_const(m_reserved)) {
        const auto hold = m_sqs->holdOf(queue);
        hold->release(rowId);
        hold->giveBackSoon();
    }
}

bool SqsLease::isAddressable(const DeadLetter &letter)
{
    const auto arn = Arn::parse(letter.address.queue);
    return isQueueName(arn ? arn->name : letter.address.queue) && !letter.rowId.isEmpty();
}

void SqsLease::release(const DeadLetter &letter)
{
    if (m_reserved.remove({letter.address.queue, letter.rowId}))
        m_sqs->holdOf(letter.address.queue)->release(letter.rowId);
}

QCoro::Task<SqsSearch::Found> SqsLease::receive(DeadLetter letter)
{
    const QString &queue = letter.address.queue;
    if (m_sqs->link->isClosed())
        co_return fail(closedError());
    if (!isAddressable(letter))
        co_return fail(rejected(ErrorCode::CannotBeAddressed));
    const auto facts = co_await m_sqs->catalogue->knownFacts(queue);
    if (!facts)
        co_return fail(facts.error());
    if (!facts->deadLetterArn.isEmpty() && !m_sqs->acceptsReadRisks && !m_sqs->readAnyway.contains(queue))
        co_return fail(rejected(ErrorCode::ReadingMovesLetters));
    const auto search = m_sqs->searchOf(queue);
    auto found = co_await search->find(letter.rowId);
    if (!found && found.error().kind == ErrorKind::Conflict && search->hold()->wasPassed(letter))
        co_return std::nullopt;
    if (found && *found)
        m_reserved.insert({queue, letter.rowId});
    co_return found;
}

QCoro::Task<Result<Reservation>> SqsLease::reserve(DeadLetter letter)
{
    const auto self = shared_from_this();
    m_sqs->noteIds(letter); // the sender must know them also where no list was read
    const auto found = co_await receive(letter);
    co_return found.transform([](const auto &handle) { return handle ? Reservation::Held : Reservation::Gone; });
}

/*! Only the handle of what is held now is used: one of an earlier receive may have been overtaken by another, and a
   standard queue says yes to an old one without deleting (brokers-http.md section 2.4). */
QCoro::Task<Result<RemoveReceipt>> SqsLease::settle(DeadLetter letter)
{
    constexpr int mostTries = 3;
    const auto self = shared_from_this();
    const auto releasing = qScopeGuard([&] { release(letter); });
    for (int attempt = 1;; ++attempt) {
        const auto found = co_await receive(letter);
        if (!found)
            co_return fail(found.error());
        const auto &handle = *found;
        if (!handle)
            co_return RemoveReceipt{.status = RemoveStatus::Gone};
        const auto hold = m_sqs->holdOf(letter.address.queue);
        const QString url = hold->facts().url;
        const auto done = co_await m_sqs->batcher->change(
            {.operation = operation::deleteMessage, .body = writeDelete(url, *handle), .queueUrl = url}, readNothing);
        const bool isStale = !done && isStaleHandle(done.error(), hold->facts().fifo);
        if (done || isStale || done.error().mayHaveHappened)
            hold->forget(letter.rowId);
        if (done)
            co_return RemoveReceipt{};
        if (attempt >= mostTries || !isStale)
            co_return fail(done.error());
    }
}

} // namespace dlo::sqs
