// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/ezgh/ezghlease.h"

#include "brokers/ezgh/ezghmessages.h"
#include "core/errorcode.h"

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
    co_await Turns::enter(m_searches);
    Result<Reservation> held = Reservation::Held;
    if (m_ezgh->link.isClosed())
        held = fail(closedError());
    else if (!isHeld(queueId, letter.messageId))
        held = co_await hold(queueId, letter.messageId);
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
    if (const auto *row = (*known)->find(queueId); row && row->redrive)
        co_return fail(rejected(ErrorCode::ReadingMovesLetters));
    const auto now = m_ezgh->link.clock().now();
    m_receipts.removeIf([now](const auto &each) { return each.value().visibleAt <= now; });
    if (m_receipts.contains({queueId, messageId})) // too short to act on, but hidden still
        co_await m_ezgh->link.clock().wait(m_receipts.take({queueId, messageId}).visibleAt - now);
    if (m_ezgh->link.isClosed())
        co_return fail(closedError());
    const auto end = m_ezgh->link.clock().now() + receiptLife; // soon after, the first would come again
    for (int batch = 0; batch < mostBatches && m_ezgh->link.clock().now() < end; ++batch) {
        const auto count = co_await receive(queueId, messageId);
        if (!count)
            co_return fail(count.error());
        if (isHeld(queueId, messageId))
            co_return Reservation::Held;
        if (*count == 0)
            co_return co_await notHeld(queueId, messageId);
    }
    co_return fail({.kind = ErrorKind::Conflict, .code = ErrorCode::NotReached});
}

//! One batch; how many came.
QCoro::Task<Result<size_t>> EzghLease::receive(QString queueId, QString wanted)
{
    const auto asked = m_ezgh->link.clock().now();
    const auto response
        = co_await m_ezgh->link.send(m_ezgh->link.routes().receive, {.queue = queueId}, {},
                                     writeReceive(mostOfABatch, heldSeconds, m_ezgh->link.routes()), Intent::Change);
    if (!response)
        co_return fail(response.error());
    const auto received = readReceived(*response, m_ezgh->link.routes());
    if (!received)
        co_return fail(received.error());
    const auto visibleAt = m_ezgh->link.clock().now() + surelyVisible;
    for (const Held &each : *received) {
        if (each.receipt.isEmpty() && each.messageId == wanted)
            co_return fail({.kind = ErrorKind::Malformed, .code = ErrorCode::WrongMember});
        if (!each.receipt.isEmpty())
            m_receipts.insert({queueId, each.messageId}, {each.receipt, asked + receiptLife, visibleAt});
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
