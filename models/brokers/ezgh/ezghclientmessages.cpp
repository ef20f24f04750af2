// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// The part of EzghClient that sends, deletes and purges: only once the person vouched for the shapes of these calls
// (brokers-http.md 1.6, "Recommendation").

#include "brokers/ezgh/ezghclient.h"
#include "core/offload.h"

#include <QPointer>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::ezgh {

namespace {

//! So many messages are held while one of them is looked for, each for so long; then they are given back by themselves.
constexpr int mostOfABatch = 10;
constexpr int mostBatches = 50;
constexpr int heldSeconds = 20;
//! A receipt is not used when it might run out on the way.
constexpr std::chrono::seconds receiptLife{heldSeconds - 5};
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
        co_return fail(rejected(u"half-a-destination"_s));
    const auto response = co_await m_link.send(m_link.routes().send, {.queue = *queueId}, {},
                                               writeSend(item, fifo, m_link.routes()), Intent::Change);
    if (!response && alive)
        learn(Ability::Push, &response.error());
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
    if (!response && alive)
        learn(Ability::Purge, &response.error());
    if (!response)
        co_return fail(response.error());
    co_return PurgeReceipt();
}

QCoro::Task<Result<RemoveReceipt>> EzghClient::removeAsTold(DeadLetter letter)
{
    const QPointer<EzghClient> alive(this);
    const auto &routes = m_link.routes();
    if (!routes.receiveConfirmed || !routes.deleteConfirmed)
        co_return fail(noSuchCall());
    if (addressable(letter).reason == Reason::CannotBeAddressed)
        co_return fail(rejected(u"cannot-be-addressed"_s));
    const QString queueId = letter.address.partitionId;
    const auto known = co_await readDirectory();
    if (isGone(alive))
        co_return fail(closedError());
    if (!known)
        co_return fail(nothingDeleted(known.error()));
    // Each receive counts, and what was received too often would be moved on.
    if (const auto *row = (*known)->find(queueId); row && row->redrive)
        co_return fail(rejected(u"reading-moves-letters"_s));
    // One at a time: each would hide from the others what they look for.
    const auto turns = m_removals;
    co_await Turns::enter(turns);
    Result<RemoveReceipt> removed = fail(closedError());
    if (!isGone(alive))
        removed = co_await receiveAndDelete(queueId, letter.messageId);
    Turns::leave(turns);
    co_return removed;
}

QCoro::Task<Result<RemoveReceipt>> EzghClient::receiveAndDelete(QString queueId, QString messageId)
{
    const QPointer<EzghClient> alive(this);
    const auto held = co_await hold(queueId, messageId);
    if (isGone(alive))
        co_return fail(closedError());
    if (!held)
        co_return fail(nothingDeleted(held.error()));
    if (!*held)
        co_return co_await notHeld(queueId, messageId);
    const auto response = co_await m_link.send(m_link.routes().remove, {.queue = queueId, .receipt = (*held)->receipt},
                                               {}, QByteArray(), Intent::Change);
    if (!response && alive)
        learn(Ability::Remove, &response.error());
    if (response)
        co_return RemoveReceipt();
    Error error = response.error();
    // We held it a moment ago: what is not there is the handle, which has run out.
    if (error.kind == ErrorKind::NotFound)
        error.kind = ErrorKind::Conflict;
    co_return fail(error);
}

//! Nothing: it is not hidden because of us, or no longer.
QCoro::Task<std::optional<Held>> EzghClient::heldAlready(QString queueId, QString messageId)
{
    const auto now = m_link.clock().now();
    m_spares.removeIf([now](const auto &each) { return each.value().visibleAt <= now; });
    if (!m_spares.contains({queueId, messageId}))
        co_return std::nullopt;
    const Spare spare = m_spares.take({queueId, messageId});
    if (now < spare.usableUntil)
        co_return spare.held;
    co_await m_link.clock().wait(spare.visibleAt - now);
    co_return std::nullopt;
}

//! Receives until the message is among what is held. The others are given back when their time is up.
QCoro::Task<Result<std::optional<Held>>> EzghClient::hold(QString queueId, QString messageId)
{
    const QPointer<EzghClient> alive(this);
    const auto spare = co_await heldAlready(queueId, messageId);
    if (isGone(alive))
        co_return fail(closedError());
    if (spare)
        co_return spare;
    for (int batch = 0; batch < mostBatches; ++batch) {
        const auto asked = m_link.clock().now();
        const auto response
            = co_await m_link.send(m_link.routes().receive, {.queue = queueId}, {},
                                   writeReceive(mostOfABatch, heldSeconds, m_link.routes()), Intent::Change);
        if (isGone(alive))
            co_return fail(closedError());
        if (!response) {
            learn(Ability::Remove, &response.error());
            co_return fail(response.error());
        }
        const auto received = readReceived(*response, m_link.routes());
        if (!received)
            co_return fail(received.error());
        const auto visibleAt = m_link.clock().now() + std::chrono::seconds(heldSeconds);
        for (const Held &each : *received) {
            if (each.messageId != messageId && !each.receipt.isEmpty())
                m_spares.insert({queueId, each.messageId}, {each, asked + receiptLife, visibleAt});
        }
        const auto found = std::ranges::find(*received, messageId, &Held::messageId);
        if (found != received->end() && found->receipt.isEmpty())
            co_return fail({.kind = ErrorKind::Malformed, .code = u"wrong-member"_s});
        if (found != received->end())
            co_return *found;
        if (received->empty())
            co_return std::nullopt;
    }
    co_return fail({.kind = ErrorKind::Conflict, .code = u"not-reached"_s});
}

//! It was not to be had: gone, or with somebody else. A peek tells.
QCoro::Task<Result<RemoveReceipt>> EzghClient::notHeld(QString queueId, QString messageId)
{
    const QPointer<EzghClient> alive(this);
    QString at;
    for (int pages = 0; pages < mostPages; ++pages) {
        const auto page = co_await pageOf(queueId, at, 0);
        if (isGone(alive))
            co_return fail(closedError());
        if (!page)
            co_return fail(nothingDeleted(page.error()));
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
            co_return RemoveReceipt{.status = RemoveStatus::Gone};
        at = page->next->token;
    }
    co_return fail({.kind = ErrorKind::Conflict, .code = u"not-reached"_s});
}
// NOLINTEND(performance-unnecessary-value-param)

} // namespace dlo::ezgh
