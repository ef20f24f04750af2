// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// The part of EzghClient that sends, deletes and purges: only once the person vouched for the shapes of these calls
// (brokers-http.md 1.6, "Recommendation").

#include "brokers/ezgh/ezghclient.h"
#include "core/offload.h"
#include "brokers/hiddensecrets.h"

#include <QPointer>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::ezgh {

namespace {

//! So many messages are held while one of them is looked for, each for so long; then they are given back by themselves.
constexpr int mostOfABatch = 10;
constexpr int mostBatches = 1000;
constexpr int heldSeconds = 20;
//! A receipt is not used when it might run out on the way.
constexpr std::chrono::seconds receiptLife{heldSeconds - 5};
//! Timers may end early, and clocks differ: who asks too soon takes their own hold for that of another.
constexpr std::chrono::seconds surelyVisible{heldSeconds + 1};
//! Of peeks that look whether a message is still there.
constexpr int mostPages = 20;

Error rejected(const QString &code, const QString &words = {})
{
    return {.kind = ErrorKind::Rejected, .code = code, .serverText = words};
}

//! What went wrong before the message was touched that is to be deleted.
Error nothingDeleted(Error error)
{
    error.mayHaveHappened = false;
    return error;
}

} // namespace

// NOLINTBEGIN(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<Result<void>> EzghClient::accepts(Destination to, [[maybe_unused]] qsizetype bytes)
{
    const QPointer<EzghClient> alive(this);
    const auto queueId = co_await withoutSecrets(m_link.hidden(), idOf(to.queue));
    if (isGone(alive) || !queueId)
        co_return fail(queueId.error_or(closedError()));
    const auto *row = m_directory ? m_directory->find(*queueId) : nullptr;
    if (row && row->fifo == true && to.partition.isEmpty())
        co_return fail(rejected(u"fifo-needs-group"_s));
    co_return Result<void>();
}

QCoro::Task<Result<PushReceipt>> EzghClient::pushAsTold(PushItem item)
{
    const QPointer<EzghClient> alive(this);
    if (!m_link.routes().sendConfirmed)
        co_return fail(noSuchCall());
    if (item.to.queue.isEmpty())
        co_return fail(rejected(u"no-queue"_s));
    const auto problems = headerrules::problems(m_info.capabilities.headers, item.headers, {});
    if (!problems.empty())
        co_return fail(rejected(problems.front().code));
    const auto refusal = co_await offload(item.payload, payloadCheck());
    if (isGone(alive))
        co_return fail(closedError());
    if (refusal)
        co_return fail(rejected(refusal->code, u"byte %1"_s.arg(refusal->offset)));
    const auto queueId = co_await idOf(item.to.queue);
    if (isGone(alive))
        co_return fail(closedError());
    if (!queueId)
        co_return fail(nothingDeleted(queueId.error()));
    const auto *row = m_directory ? m_directory->find(*queueId) : nullptr;
    // A standard queue has no groups: what came from a FIFO queue loses its place there, as the copy rules say.
    const bool fifo = row && row->fifo ? *row->fifo : !item.to.partition.isEmpty();
    if (fifo && item.to.partition.isEmpty())
        co_return fail(rejected(u"fifo-needs-group"_s));
    const auto response = co_await m_link.send(m_link.routes().send, {.queue = *queueId}, {},
                                               writeSend(item, fifo, m_link.routes()), Intent::Change);
    if (!response)
        co_return fail(response.error());
    co_return readSent(*response, item);
}

QCoro::Task<Result<PurgeReceipt>> EzghClient::purgeAsTold(QString queue, std::optional<QString> group)
{
    const QPointer<EzghClient> alive(this);
    if (!m_link.routes().purgeConfirmed)
        co_return fail(noSuchCall());
    if (queue.isEmpty())
        co_return fail(rejected(u"empty-name"_s));
    // There are no groups: a purge of one would be a purge of all.
    if (group)
        co_return fail(rejected(u"cannot-be-addressed"_s));
    const auto queueId = co_await idOf(queue);
    if (isGone(alive))
        co_return fail(closedError());
    if (!queueId)
        co_return fail(queueId.error());
    const auto response
        = co_await m_link.send(m_link.routes().purge, {.queue = *queueId}, {}, QByteArray(), Intent::Change);
    if (!response)
        co_return fail(response.error());
    co_return PurgeReceipt();
}

QCoro::Task<Result<bool>> EzghClient::reserveAsTold(DeadLetter letter)
{
    const QPointer<EzghClient> alive(this);
    const auto &routes = m_link.routes();
    if (!routes.receiveConfirmed || !routes.deleteConfirmed)
        co_return fail(noSuchCall());
    if (addressable(letter).reason == Reason::CannotBeAddressed)
        co_return fail(rejected(u"cannot-be-addressed"_s));
    const QString queueId = letter.address.partitionId;
    if (isHeld(queueId, letter.messageId))
        co_return true;
    // One at a time: each would hide from the others what they look for.
    const auto turns = m_searches;
    co_await Turns::enter(turns);
    Result<bool> held = true;
    if (isGone(alive))
        held = fail(closedError());
    else if (!isHeld(queueId, letter.messageId))
        held = co_await hold(queueId, letter.messageId);
    Turns::leave(turns);
    co_return held.transform_error(nothingDeleted);
}

QCoro::Task<Result<RemoveReceipt>> EzghClient::removeAsTold(DeadLetter letter)
{
    const QPointer<EzghClient> alive(this);
    const auto held = co_await reserveAsTold(letter);
    if (isGone(alive))
        co_return fail(closedError());
    if (!held)
        co_return fail(held.error());
    if (!*held)
        co_return RemoveReceipt{.status = RemoveStatus::Gone};
    const std::pair key(letter.address.partitionId, letter.messageId);
    const auto response
        = co_await m_link.send(m_link.routes().remove, {.queue = key.first, .receipt = m_receipts.value(key).handle},
                               {}, QByteArray(), Intent::Change);
    if (alive && (response || response.error().kind == ErrorKind::NotFound || response.error().mayHaveHappened))
        m_receipts.remove(key);
    if (response)
        co_return RemoveReceipt();
    Error error = response.error();
    // We held it a moment ago: what is not there is the handle, which has run out.
    if (error.kind == ErrorKind::NotFound)
        error.kind = ErrorKind::Conflict;
    co_return fail(error);
}

bool EzghClient::isHeld(const QString &queueId, const QString &messageId)
{
    const auto found = m_receipts.constFind({queueId, messageId});
    return found != m_receipts.cend() && m_link.clock().now() < found->usableUntil;
}

//! Receives until the message is among what is held. The others are given back when their time is up.
QCoro::Task<Result<bool>> EzghClient::hold(QString queueId, QString messageId)
{
    const QPointer<EzghClient> alive(this);
    const auto known = co_await readDirectory();
    if (isGone(alive))
        co_return fail(closedError());
    if (!known)
        co_return fail(known.error());
    // Each receive counts, and what was received too often would be moved on.
    if (const auto *row = (*known)->find(queueId); row && row->redrive)
        co_return fail(rejected(u"reading-moves-letters"_s));
    const auto now = m_link.clock().now();
    m_receipts.removeIf([now](const auto &each) { return each.value().visibleAt <= now; });
    if (m_receipts.contains({queueId, messageId})) // too short to act on, but hidden still
        co_await m_link.clock().wait(m_receipts.take({queueId, messageId}).visibleAt - now);
    if (isGone(alive))
        co_return fail(closedError());
    const auto end = m_link.clock().now() + receiptLife; // soon after, the first would come again
    for (int batch = 0; batch < mostBatches && m_link.clock().now() < end; ++batch) {
        const auto count = co_await receive(queueId, messageId);
        if (!count)
            co_return fail(count.error());
        if (isHeld(queueId, messageId))
            co_return true;
        if (*count == 0)
            co_return co_await notHeld(queueId, messageId);
    }
    co_return fail({.kind = ErrorKind::Conflict, .code = u"not-reached"_s});
}

//! One batch; how many came.
QCoro::Task<Result<size_t>> EzghClient::receive(QString queueId, QString wanted)
{
    const QPointer<EzghClient> alive(this);
    const auto asked = m_link.clock().now();
    const auto response
        = co_await m_link.send(m_link.routes().receive, {.queue = queueId}, {},
                               writeReceive(mostOfABatch, heldSeconds, m_link.routes()), Intent::Change);
    if (isGone(alive))
        co_return fail(closedError());
    if (!response)
        co_return fail(response.error());
    const auto received = readReceived(*response, m_link.routes());
    if (!received)
        co_return fail(received.error());
    const auto visibleAt = m_link.clock().now() + surelyVisible;
    for (const Held &each : *received) {
        if (each.receipt.isEmpty() && each.messageId == wanted)
            co_return fail({.kind = ErrorKind::Malformed, .code = u"wrong-member"_s});
        if (!each.receipt.isEmpty())
            m_receipts.insert({queueId, each.messageId}, {each.receipt, asked + receiptLife, visibleAt});
    }
    co_return received->size();
}

//! It was not to be had: gone, or with somebody else. A peek tells.
QCoro::Task<Result<bool>> EzghClient::notHeld(QString queueId, QString messageId)
{
    const QPointer<EzghClient> alive(this);
    QString at;
    for (int pages = 0; pages < mostPages; ++pages) {
        const auto page = co_await pageOf(queueId, at, 0);
        if (isGone(alive))
            co_return fail(closedError());
        if (!page)
            co_return fail(page.error());
        const auto there = std::ranges::find(page->letters, messageId, &DeadLetter::messageId);
        if (there != page->letters.end() && there->state == LetterState::InFlight)
            co_return fail({.kind = ErrorKind::Conflict, .code = u"held-by-another"_s});
        // Behind others of its FIFO group, or delayed.
        if (there != page->letters.end())
            co_return fail({.kind = ErrorKind::Conflict, .code = u"not-reached"_s});
        // Where a row cannot be read, it may be that one.
        if (!page->unreadable.empty())
            co_return fail({.kind = ErrorKind::Conflict, .code = u"not-reached"_s});
        if (!page->next)
            co_return false;
        at = page->next->token;
    }
    co_return fail({.kind = ErrorKind::Conflict, .code = u"not-reached"_s});
}
// NOLINTEND(performance-unnecessary-value-param)

} // namespace dlo::ezgh
