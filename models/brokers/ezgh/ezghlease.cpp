// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/ezgh/ezghlease.h"

#include "brokers/ezgh/ezghmessages.h"
#include "base/core/errorcode.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::ezgh {

namespace {

using namespace std::chrono_literals;

constexpr int mostOfABatch = 10;
constexpr qint64 mostReceivers = 32;
constexpr std::chrono::seconds shortestHold{20};
//! A receipt is not used when it might run out on the way.
constexpr std::chrono::seconds receiptMargin{5};
//! Of peeks that look whether a message is still there.
constexpr int mostPages = 20;

//! What a search has received must stay hidden until it ends, or the search would begin again.
std::chrono::seconds holdFor(qint64 depth)
{
    constexpr qint64 receivedPerSecond = 250; // on a slow link
    return shortestHold + std::chrono::seconds(std::min(depth, EzghLease::reach) / receivedPerSecond);
}

} // namespace

QCoro::Task<Result<Reservation>> EzghLease::reserve(DeadLetter letter)
{
    const auto self = shared_from_this();
    if (m_ezgh->link.isClosed())
        co_return fail(closedError());
    const auto &routes = m_ezgh->link.routes();
    if (!routes.receiveConfirmed || !routes.deleteConfirmed)
        co_return fail(missingAbilityError());
    if (!isAddressable(letter))
        co_return fail(rejected(ErrorCode::CannotBeAddressed));
    const QString queueId = letter.address.partitionId;
    if (isHeld(queueId, letter.messageId))
        co_return Reservation::Held;
    // One at a time: each would hide from the others what they look for.
    ++m_wanted;
    co_await Turns::enter(m_searches);
    Result<Reservation> held = Reservation::Held;
    if (m_ezgh->link.isClosed())
        held = fail(closedError());
    else if (!isHeld(queueId, letter.messageId))
        held = co_await hold(queueId, letter.messageId);
    --m_wanted;
    Turns::leave(m_searches);
    if (!held)
        held.error().mayHaveHappened = false; // a receive deletes nothing
    co_return held;
}

QCoro::Task<Result<RemoveReceipt>> EzghLease::settle(DeadLetter letter)
{
    const auto self = shared_from_this();
    const auto held = co_await reserve(letter);
    if (!held)
        co_return fail(held.error());
    if (*held == Reservation::Gone)
        co_return RemoveReceipt{.status = RemoveStatus::Gone};
    const std::pair key(letter.address.partitionId, letter.messageId);
    const auto response = co_await m_ezgh->link.send(m_ezgh->link.routes().remove,
                                                     {.queue = key.first, .receipt = m_receipts.value(key).handle}, {},
                                                     QByteArray(), Intent::Change);
    if (response || response.error().kind == ErrorKind::NotFound || response.error().mayHaveHappened)
        m_receipts.remove(key);
    if (response)
        co_return RemoveReceipt();
    Error error = response.error();
    // We held it a moment ago: what is not there is the handle, which has run out.
    if (error.kind == ErrorKind::NotFound)
        error.kind = ErrorKind::Conflict;
    co_return fail(error);
}

bool EzghLease::isHeld(const QString &queueId, const QString &messageId)
{
    const auto found = m_receipts.constFind({queueId, messageId});
    return found != m_receipts.cend() && m_ezgh->link.clock().now() < found->usableUntil;
}

//! Receives until the message is among what is held. The others are given back when their time is up.
QCoro::Task<Result<Reservation>> EzghLease::hold(QString queueId, QString messageId)
{
    const auto known = co_await m_ezgh->readDirectory();
    if (!known)
        co_return fail(known.error());
    // Each receive counts, and what was received too often would be moved on.
    const QueueRow row = (*known)->find(queueId) ? *(*known)->find(queueId) : QueueRow();
    if (row.redrive)
        co_return fail(rejected(ErrorCode::ReadingMovesLetters));
    const auto now = m_ezgh->link.clock().now();
    m_receipts.removeIf([now](const auto &each) { return each.value().visibleAt <= now; });
    if (m_receipts.contains({queueId, messageId})) // too short to act on, but hidden still
        co_await m_ezgh->link.clock().wait(m_receipts.take({queueId, messageId}).visibleAt - now);
    if (m_ezgh->link.isClosed())
        co_return fail(closedError());
    // A search that ends with its first round, as most of a run's do, hides nothing for long.
    std::chrono::seconds hidden = shortestHold;
    const auto end = m_ezgh->link.clock().now() + holdFor(row.messages.value_or(reach)) - receiptMargin;
    qint64 receivers = std::clamp<qint64>(m_wanted / mostOfABatch, 1, mostReceivers);
    for (qint64 received = 0; received < reach + mostOfABatch * mostReceivers && m_ezgh->link.clock().now() < end;) {
        const auto count = co_await receiveMany(queueId, messageId, receivers, hidden);
        if (isHeld(queueId, messageId))
            co_return Reservation::Held;
        if (!count)
            co_return fail(count.error());
        if (*count == 0)
            co_return co_await notHeld(queueId, messageId);
        received += *count;
        receivers = std::clamp<qint64>(*count / mostOfABatch * 2, 1, mostReceivers);
        hidden = holdFor(row.messages.value_or(received * 8));
    }
    co_return fail({.kind = ErrorKind::Conflict, .code = ErrorCode::NotReached});
}

//! How many came. Throttled requests are an error only if nothing did.
QCoro::Task<Result<qint64>> EzghLease::receiveMany(QString queueId, QString wanted, qint64 requests,
                                                   std::chrono::seconds hidden)
{
    std::vector<QCoro::Task<Result<size_t>>> pending;
    while (std::ssize(pending) < requests)
        pending.push_back(receive(queueId, wanted, hidden));
    qint64 received = 0;
    std::optional<Error> error;
    for (const auto &each : pending) {
        const auto count = co_await each;
        received += qint64(count.value_or(0));
        if (!count && (!error || error->kind == ErrorKind::RateLimited))
            error = count.error();
    }
    if (error && (error->kind != ErrorKind::RateLimited || received == 0))
        co_return fail(*error);
    co_return received;
}

//! One batch; how many came.
QCoro::Task<Result<size_t>> EzghLease::receive(QString queueId, QString wanted, std::chrono::seconds hidden)
{
    const auto asked = m_ezgh->link.clock().now();
    const auto response = co_await m_ezgh->link.send(
        m_ezgh->link.routes().receive, {.queue = queueId}, {},
        writeReceive(mostOfABatch, int(hidden.count()), m_ezgh->link.routes()), Intent::Change);
    if (!response)
        co_return fail(response.error());
    const auto received = readReceived(*response, m_ezgh->link.routes());
    if (!received)
        co_return fail(received.error());
    // Timers may end early and clocks differ. Asking too soon would take our own hold for another client's.
    const auto visibleAt = m_ezgh->link.clock().now() + hidden + 1s;
    for (const Held &each : *received) {
        if (each.receipt.isEmpty() && each.messageId == wanted)
            co_return fail({.kind = ErrorKind::Malformed, .code = ErrorCode::WrongMember});
        if (!each.receipt.isEmpty())
            m_receipts.insert({queueId, each.messageId}, {each.receipt, asked + hidden - receiptMargin, visibleAt});
    }
    co_return received->size();
}

//! It was not to be had: gone, or with somebody else. A peek tells.
QCoro::Task<Result<Reservation>> EzghLease::notHeld(QString queueId, QString messageId)
{
    QString at;
    for (int pages = 0; pages < mostPages; ++pages) {
        const auto page = co_await m_peeker->pageOf(queueId, at, 0);
        if (!page)
            co_return fail(page.error());
        const auto there = std::ranges::find(page->letters, messageId, &DeadLetter::messageId);
        if (there != page->letters.end() && there->state == LetterState::InFlight)
            co_return fail({.kind = ErrorKind::Conflict, .code = ErrorCode::HeldByAnother});
        // It is behind others of its FIFO group, or delayed; or it may be a row that cannot be read.
        if (there != page->letters.end() || !page->unreadable.empty())
            break;
        if (!page->next)
            co_return Reservation::Gone;
        at = page->next->token;
    }
    co_return fail({.kind = ErrorKind::Conflict, .code = ErrorCode::NotReached});
}

} // namespace dlo::ezgh
