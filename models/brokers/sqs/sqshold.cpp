// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqshold.h"

#include "brokers/sqs/sqsvisibility.h"
#include "base/core/errorcode.h"

#include <QUuid>

#include <algorithm>
#include <ranges>
#include <utility>

using namespace std::chrono_literals;

namespace dlo::sqs {

namespace {

/* Extending or releasing costs one request per ten messages, so a deep queue gets a multiple of the usual visibility
   timeout and linger time. The limit bounds how long a crash leaves messages hidden. */
constexpr qint64 messagesPerFactor = 2000;
constexpr qint64 largestFactor = 10;

QString newAttemptId(const QueueFacts &queue)
{
    return queue.fifo ? QUuid::createUuid().toString(QUuid::WithoutBraces) : QString();
}

//! SQS refuses the id after a throttled attempt, or once one of the attempt's messages has changed.
bool refusesAttemptId(const Error &error)
{
    return error.kind == ErrorKind::Rejected
        && error.serverText.contains(u"ReceiveRequestAttemptId", Qt::CaseInsensitive);
}

bool isInternalError(const Error &error)
{
    return error.kind == ErrorKind::Unavailable && error.code != ErrorCode::Html && error.code != u"not-sqs";
}

} // namespace

SqsHold::SqsHold(std::shared_ptr<SqsLink> link, std::shared_ptr<SqsCatalogue> catalogue, QString queue,
                 std::shared_ptr<DeliveryStore> deliveries)
    : m_link(std::move(link))
    , m_catalogue(std::move(catalogue))
    , m_queue(std::move(queue))
    , m_guard(m_catalogue, m_queue, std::move(deliveries))
{ }

qint64 SqsHold::depthFactor() const
{
    return std::min(1 + std::max(m_facts.lying().value_or(0), size()) / messagesPerFactor, largestFactor);
}

QCoro::Task<Result<QueueFacts>> SqsHold::begin()
{
    const auto self = shared_from_this();
    ++m_uses;
    auto facts = co_await recount();
    if (!facts)
        co_return facts;
    m_facts = *facts;
    m_held.removeIf([](const auto &held) { return held.value().until.hasExpired(); });
    std::erase_if(m_order, [this](const auto &entry) { return !m_held.contains(entry.second); });
    if (std::exchange(m_visibilityDenied, false)) {
        for (Held &held : m_held)
            held.releaseDenied = false;
    }
    co_return facts;
}

QCoro::Task<Result<SqsHold::Catch>> SqsHold::receive(std::chrono::seconds wait)
{
    const auto self = shared_from_this();
    if (m_interruptions > 0)
        co_return fail(closedError());
    ++m_uses;
    Receive request{
        .queueUrl = m_facts.url, .visibility = visibility(), .wait = wait, .attemptId = newAttemptId(m_facts)};
    // From before the first attempt: the broker's time begins later, so ours ends first.
    const QDeadlineTimer until(request.visibility);
    const auto parse = [this](const QByteArray &body) { return readReceived(body, m_facts); };
    QDeadlineTimer *loss = nullptr; // set while a retry with the same id may still recover a response
    for (int attempt = 0;; ++attempt) {
        // A change, because it hides messages: the network layer must not repeat it.
        auto messages = co_await m_link->change({.operation = operation::receiveMessage,
                                                 .body = writeReceive(request),
                                                 .queueUrl = m_facts.url,
                                                 .wait = wait},
                                                parse);
        if (messages) {
            Catch caught{.messages = qsizetype(messages->size())};
            noteGroupFronts(*messages);
            int receiveCount = 0;
            for (auto &message : *messages) {
                receiveCount = std::max(receiveCount, message.letter.retries.value_or(1));
                caught.unmet += m_held.contains(message.letter.rowId) ? 0 : 1;
                keep({.message = std::move(message), .until = until});
            }
            if (caught.messages > 0 && !std::exchange(m_keepsHidden, true))
                keepHidden();
            if (!m_guard.isActive())
                co_return caught;
            const auto noted = co_await m_guard.noteReceived(receiveCount, caught.unmet < caught.messages);
            co_return noted.transform([caught] { return caught; });
        }
        Error error = messages.error();
        const bool lost = std::exchange(error.mayHaveHappened, false); // no message was changed or deleted
        if (lost && loss != &m_likelyLoss)
            loss = isInternalError(error) ? &m_possibleLoss : &m_likelyLoss;
        const bool needsNewId = m_facts.fifo && refusesAttemptId(error);
        const bool retries = attempt < patience().retries
            && (needsNewId || (lost && (error.kind == ErrorKind::Network || error.kind == ErrorKind::Unavailable)));
        if (loss && (!m_facts.fifo || needsNewId || !retries))
            *std::exchange(loss, nullptr) = QDeadlineTimer(request.visibility);
        if (!retries)
            co_return fail(error);
        if (needsNewId)
            request.attemptId = newAttemptId(m_facts);
        if (!co_await m_link->http().wait(patience().firstDelay * (1 << attempt)))
            co_return fail(closedError());
    }
}

void SqsHold::noteGroupFronts(const std::vector<Received> &batch)
{
    if (m_held.isEmpty())
        m_groupFronts.clear();
    for (const Received &message : batch | std::views::reverse) {
        if (!message.letter.sequence.isEmpty())
            m_groupFronts.insert(message.letter.address.partition.value_or(QString()), message.letter.sequence);
    }
}

bool SqsHold::wasPassed(const DeadLetter &letter) const
{
    const QString front = m_groupFronts.value(letter.address.partition.value_or(QString()));
    return !letter.sequence.isEmpty()
        && std::pair(front.size(), front) > std::pair(letter.sequence.size(), letter.sequence);
}

SqsHold::Loss SqsHold::loss() const
{
    if (!m_likelyLoss.hasExpired())
        return Loss::Likely;
    return m_possibleLoss.hasExpired() ? Loss::None : Loss::Possible;
}

//! Of several handles of one message the newest is valid. Concurrent responses can arrive out of order.
void SqsHold::keep(Held held)
{
    const QString rowId = held.message.letter.rowId;
    if (const auto known = m_held.constFind(rowId);
        known != m_held.cend() && known->message.letter.retries > held.message.letter.retries)
        return;
    forget(rowId);
    held.number = m_received++;
    m_order.emplace(held.number, rowId);
    m_held.emplace(rowId, std::move(held));
}

const Received *SqsHold::next(quint64 *from) const
{
    const auto found = m_order.lower_bound(*from);
    if (found == m_order.end())
        return nullptr;
    *from = found->first + 1;
    return &m_held.constFind(found->second)->message;
}

int SqsHold::highestReceiveCount() const
{
    int highest = 0;
    for (const Held &held : m_held)
        highest = std::max(highest, held.message.letter.retries.value_or(1));
    return highest;
}

qint64 SqsHold::heldCount() const
{
    const auto now = QDeadlineTimer::current();
    return std::ranges::count_if(m_held, [now](const Held &held) { return held.until > now; });
}

//! Extends each timeout when half of it is over. Nobody waits for it; it ends when nothing is held.
QCoro::Task<> SqsHold::keepHidden()
{
    const auto self = shared_from_this();
    const auto interval
        = std::max<std::chrono::milliseconds>(std::chrono::milliseconds(patience().visibility) / 8, 50ms);
    while (co_await m_link->http().wait(interval)) {
        if (m_visibilityDenied || heldCount() <= 0)
            break;
        const QDeadlineTimer soon(std::chrono::milliseconds(visibility()) / 2);
        QStringList due;
        for (const auto &[number, rowId] : m_order) {
            if (m_held.constFind(rowId)->until < soon)
                due += rowId;
        }
        for (qsizetype at = 0; at < due.size(); at += qsizetype(handlesPerRound)) {
            if (!co_await extend(due.mid(at, qsizetype(handlesPerRound))))
                break;
        }
    }
    m_keepsHidden = false;
}

//! False: every request failed.
QCoro::Task<bool> SqsHold::extend(QStringList rowIds)
{
    const auto self = shared_from_this();
    co_await Turns::enter(m_visibilityTurns);
    rowIds.removeIf([this](const QString &id) { return !holds(id) || m_held[id].message.handle.isEmpty(); });
    std::vector<QString> handles;
    handles.reserve(size_t(rowIds.size()));
    for (const auto &rowId : std::as_const(rowIds))
        handles.push_back(m_held[rowId].message.handle);
    const auto longer = visibility();
    const QDeadlineTimer until(longer);
    const auto change = co_await changeVisibility(m_link, m_facts.url, handles, longer);
    for (size_t at = 0; at < handles.size(); ++at) {
        const auto held = m_held.find(rowIds.at(qsizetype(at)));
        if (held == m_held.end() || held->message.handle != handles[at])
            continue;
        if (change.statuses[at] == VisibilityChange::Status::Changed)
            held->until = until;
        else if (change.statuses[at] == VisibilityChange::Status::NotHeld)
            held->until = QDeadlineTimer();
    }
    m_visibilityDenied |= change.allFailed() && change.error.kind == ErrorKind::Forbidden;
    Turns::leave(m_visibilityTurns);
    co_return !change.allFailed();
}

void SqsHold::discardContent(const QString &rowId)
{
    const auto held = m_held.find(rowId);
    if (held == m_held.end() || m_readers > 1 || !m_reserved.isEmpty() || m_visibilityDenied)
        return;
    Received &message = held->message;
    message.letter = {.rowId = rowId, .retries = message.letter.retries};
    message.isDiscarded = true;
    m_hasDiscarded = true;
}

void SqsHold::removeReader()
{
    --m_readers;
    giveBackSoon();
}

void SqsHold::giveBackLater()
{
    giveBackAfter(patience().linger * depthFactor());
}

void SqsHold::giveBackSoon()
{
    if (m_readers > 0)
        giveBackLater();
    else
        giveBackAfter(0ms);
}

//! Nobody waits for it. Ends at once when the link is closed.
QCoro::Task<> SqsHold::giveBackAfter(std::chrono::milliseconds delay)
{
    const auto self = shared_from_this();
    const auto use = ++m_uses;
    const bool open = co_await m_link->http().wait(delay);
    if (!open || use != m_uses)
        co_return;
    // A search would take what is on its way back for another consumer's.
    co_await Turns::enter(m_turns);
    if (use == m_uses && m_reserved.isEmpty())
        co_await giveBack();
    Turns::leave(m_turns);
}

QCoro::Task<> SqsHold::stopAndGiveBack()
{
    const auto self = shared_from_this();
    ++m_interruptions;
    co_await Turns::enter(m_turns);
    m_reserved.clear();
    co_await giveBack();
    Turns::leave(m_turns);
    --m_interruptions;
}

QCoro::Task<> SqsHold::giveBack()
{
    const auto self = shared_from_this();
    co_await Turns::enter(m_visibilityTurns);
    m_hasDiscarded = false;
    std::vector<Held> leaving;
    for (const auto &[number, rowId] : std::exchange(m_order, {})) {
        if (m_reserved.contains(rowId) || m_held[rowId].releaseDenied) {
            m_order.emplace(number, rowId);
            continue;
        }
        Held held = m_held.take(rowId);
        m_unreleased.remove(rowId);
        if (!held.until.hasExpired() && !held.message.handle.isEmpty())
            leaving.push_back(std::move(held));
    }
    VisibilityChange change;
    for (size_t first = 0; first < leaving.size(); first += handlesPerRound) {
        const auto round = std::span(leaving).subspan(first, std::min(handlesPerRound, leaving.size() - first));
        // After a round in which everything failed, thousands more requests would fail too.
        if (!change.allFailed()) {
            std::vector<QString> handles;
            handles.reserve(round.size());
            for (const Held &held : round)
                handles.push_back(held.message.handle);
            change = co_await changeVisibility(m_link, m_facts.url, std::move(handles), 0s);
        }
        for (size_t at = 0; at < round.size(); ++at) {
            if (change.statuses[at] == VisibilityChange::Status::Failed)
                noteUnreleased(std::move(round[at]), change.error);
        }
    }
    Turns::leave(m_visibilityTurns);
}

void SqsHold::noteUnreleased(Held held, const Error &error)
{
    const QString rowId = held.message.letter.rowId;
    const QDeadlineTimer until = held.until;
    // Only a denial proves that the handle is still valid. A standard queue accepts a stale one and deletes nothing.
    if (error.kind == ErrorKind::Forbidden && !m_held.contains(rowId)) {
        m_visibilityDenied = true;
        held.releaseDenied = true;
        keep(std::move(held));
    }
    m_unreleased.insert(rowId, until);
    m_releaseError = error;
}

Unreleased SqsHold::takeUnreleased()
{
    Unreleased unreleased{.error = m_releaseError};
    for (const auto hidden = std::exchange(m_unreleased, {}); const QDeadlineTimer &until : hidden) {
        if (until.hasExpired())
            continue;
        ++unreleased.count;
        unreleased.hiddenFor
            = std::max(unreleased.hiddenFor, std::chrono::ceil<std::chrono::seconds>(until.remainingTimeAsDuration()));
    }
    return unreleased;
}

/*! A message whose time is too short to act on is still hidden, so a search would take it for gone. Given back instead,
   it would not come again while others of its FIFO group are held. */
QCoro::Task<std::optional<QString>> SqsHold::reserveOrExtend(QString rowId)
{
    const auto self = shared_from_this();
    if (auto handle = reserve(rowId); handle || !holds(rowId))
        co_return handle;
    m_reserved.insert(rowId);
    std::ignore = co_await extend(QStringList(rowId));
    m_reserved.remove(rowId);
    co_return reserve(rowId);
}

std::optional<QString> SqsHold::reserve(const QString &rowId)
{
    // The handle must stay valid until the delete request has arrived.
    const auto margin = std::chrono::milliseconds(patience().visibility) / 6;
    const auto found = m_held.constFind(rowId);
    if (found == m_held.cend() || found->until.remainingTimeAsDuration() <= margin || found->message.handle.isEmpty())
        return std::nullopt;
    m_reserved.insert(rowId);
    return found->message.handle;
}

void SqsHold::forget(const QString &rowId)
{
    m_unreleased.remove(rowId);
    if (m_held.contains(rowId))
        m_order.erase(m_held.take(rowId).number);
}

void SqsHold::forgetAll()
{
    m_held.clear();
    m_order.clear();
    m_unreleased.clear();
}

void SqsHold::release(const QString &rowId)
{
    if (m_reserved.remove(rowId))
        giveBackLater();
}

} // namespace dlo::sqs
