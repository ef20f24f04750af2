// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqshold.h"

#include <algorithm>
#include <utility>

#include <QElapsedTimer>

namespace dlo::sqs {

namespace {

constexpr std::chrono::seconds longestVisibility{300};
//! A receive is reckoned to take at least so long.
constexpr std::chrono::milliseconds usualReceive{100};
//! What is handed out for deletion must be good until the request has arrived.
constexpr std::chrono::milliseconds margin{5000};
constexpr size_t batchesAtOnce = 4;
constexpr auto perBatch = size_t(mostPerCall);

} // namespace

SqsHold::SqsHold(std::shared_ptr<SqsLink> link, std::shared_ptr<SqsCatalogue> catalogue, QString queue)
    : m_link(std::move(link))
    , m_catalogue(std::move(catalogue))
    , m_queue(std::move(queue))
{ }

// NOLINTBEGIN(performance-unnecessary-value-param): a coroutine outlives references

QCoro::Task<Result<QueueFacts>> SqsHold::begin()
{
    const auto self = shared_from_this();
    ++m_uses;
    QElapsedTimer asking;
    asking.start();
    auto facts = co_await m_catalogue->facts(m_queue);
    if (!facts)
        co_return facts;
    m_facts = *facts;
    const auto each = std::max(usualReceive, std::chrono::milliseconds(asking.elapsed()));
    const auto receives = std::min<qint64>(facts->lying().value_or(0) / mostPerCall, longestVisibility / usualReceive);
    m_visibility = std::min(m_link->patience().visibility + std::chrono::floor<std::chrono::seconds>(each * receives),
                            longestVisibility);
    m_held.removeIf([](const auto &held) { return held.value().until.hasExpired(); });
    std::erase_if(m_order, [this](const auto &entry) { return !m_held.contains(entry.second); });
    co_return facts;
}

QCoro::Task<Result<SqsHold::Catch>> SqsHold::receive(std::chrono::seconds wait)
{
    const auto self = shared_from_this();
    ++m_uses;
    // From before the request: the broker's time begins later, so ours ends first.
    const QDeadlineTimer until(m_visibility);
    auto answer = co_await m_link->send(
        {.operation = operation::receiveMessage,
         .body = writeReceive({.queueUrl = m_facts.url, .visibility = m_visibility, .wait = wait}),
         .queueUrl = m_facts.url,
         .wait = wait});
    if (!answer)
        co_return fail(answer.error());
    auto messages = readReceived(*std::move(answer), m_facts);
    if (!messages)
        co_return fail(messages.error());
    Catch caught{.messages = qsizetype(messages->size())};
    for (auto &message : *messages) {
        const auto id = message.letter.rowId;
        const auto known = m_held.constFind(id);
        const bool fresh = known == m_held.cend() || known->until.hasExpired();
        caught.unmet += known == m_held.cend() ? 1 : 0;
        caught.fresh += fresh ? 1 : 0;
        if (fresh && known != m_held.cend())
            m_order.erase(known->number);
        // Of several handles of one message the newest is good.
        const auto number = fresh ? m_received++ : known->number;
        m_order[number] = id;
        m_held.insert(id, {std::move(message), until, number});
    }
    co_return caught;
}

std::vector<const Received *> SqsHold::held(quint64 from, quint64 *next) const
{
    std::vector<const Received *> messages;
    for (auto it = m_order.lower_bound(from); it != m_order.end(); ++it) {
        const auto held = m_held.constFind(it->second);
        if (held != m_held.cend() && !held->until.hasExpired())
            messages.push_back(&held->message);
    }
    *next = m_received;
    return messages;
}

qint64 SqsHold::heldCount() const
{
    return std::ranges::count_if(m_held, [](const Held &held) { return !held.until.hasExpired(); });
}

void SqsHold::removeReader()
{
    --m_readers;
    giveBackSoon();
}

void SqsHold::giveBackSoon()
{
    giveBackAfter(m_readers > 0 ? m_link->patience().linger : std::chrono::milliseconds(0));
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

QCoro::Task<> SqsHold::giveBack()
{
    const auto self = shared_from_this();
    std::vector<QString> handles;
    for (const auto &[number, rowId] : std::exchange(m_order, {})) {
        if (m_reserved.contains(rowId)) {
            m_order.emplace(number, rowId);
            continue;
        }
        const Held held = m_held.take(rowId);
        if (!held.until.hasExpired() && !held.message.handle.isEmpty())
            handles.push_back(held.message.handle);
    }
    std::vector<std::vector<QString>> lots(std::min(batchesAtOnce, (handles.size() + perBatch - 1) / perBatch));
    // Whole batches to each of them, by turns.
    for (size_t at = 0; at < handles.size(); ++at)
        lots[at / perBatch % lots.size()].push_back(std::move(handles[at]));
    co_await Turns::enter(m_returns);
    std::vector<QCoro::Task<>> workers;
    workers.reserve(lots.size());
    for (auto &lot : lots)
        workers.push_back(giveBatch(self, std::move(lot)));
    for (auto &worker : workers)
        co_await worker;
    Turns::leave(m_returns);
}

//! An entry that is refused, or an answer that is lost, is healed by the end of the visibility time-out.
QCoro::Task<> SqsHold::giveBatch(std::shared_ptr<SqsHold> self, std::vector<QString> handles)
{
    const auto url = self->m_facts.url;
    for (size_t at = 0; at < handles.size(); at += perBatch) {
        const auto count = std::min(perBatch, handles.size() - at);
        std::vector<QString> batch(handles.begin() + qsizetype(at), handles.begin() + qsizetype(at + count));
        for (int attempt = 0; attempt < 2 && !batch.empty(); ++attempt) {
            const auto answer
                = co_await self->m_link->send({.operation = operation::changeMessageVisibilityBatch,
                                               .body = writeVisibility(url, batch, std::chrono::seconds(0)),
                                               .queueUrl = url});
            const auto refused = answer ? readBatch(*answer, qsizetype(batch.size())) : fail(answer.error());
            if (!refused && refused.error().kind == ErrorKind::Cancelled)
                co_return;
            std::vector<QString> again;
            for (const auto place : refused.value_or(std::vector<qsizetype>()))
                again.push_back(batch[size_t(place)]);
            batch = std::move(again);
        }
    }
}

/*! A message whose time is too short to act on is still hidden, so a search would take it for gone. Given back instead,
   it would not come again while others of its FIFO group are held. */
QCoro::Task<std::optional<QString>> SqsHold::reserveOrExtend(QString rowId)
{
    const auto self = shared_from_this();
    if (auto handle = reserve(rowId); handle || m_held.value(rowId).until.hasExpired())
        co_return handle;
    const auto longer = m_link->patience().visibility;
    const QDeadlineTimer until(longer);
    const std::vector handles{m_held.value(rowId).message.handle};
    m_reserved.insert(rowId);
    const auto answer = co_await m_link->send({.operation = operation::changeMessageVisibilityBatch,
                                               .body = writeVisibility(m_facts.url, handles, longer),
                                               .queueUrl = m_facts.url});
    m_reserved.remove(rowId);
    const auto refused = answer ? readBatch(*answer, 1) : fail(answer.error());
    if (refused && refused->empty() && m_held.contains(rowId))
        m_held[rowId].until = until;
    else
        forget(rowId);
    co_return reserve(rowId);
}

// NOLINTEND(performance-unnecessary-value-param)

std::optional<QString> SqsHold::reserve(const QString &rowId)
{
    const auto found = m_held.constFind(rowId);
    if (found == m_held.cend() || found->until.remainingTimeAsDuration() < margin || found->message.handle.isEmpty())
        return std::nullopt;
    m_reserved.insert(rowId);
    return found->message.handle;
}

void SqsHold::forget(const QString &rowId)
{
    if (m_held.contains(rowId))
        m_order.erase(m_held.take(rowId).number);
}

void SqsHold::release(const QString &rowId)
{
    if (m_reserved.remove(rowId))
        giveBackLater();
}

} // namespace dlo::sqs
