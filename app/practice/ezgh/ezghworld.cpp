// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/ezgh/ezghworld.h"

#include <algorithm>

namespace dlo::practice {

namespace {

constexpr int mostReceives = 1000;

QByteArray pageCursorOf(const EzghQueue::Messages::key_type &key)
{
    return (QByteArray::number(key.first) + ' ' + key.second).toBase64(QByteArray::Base64UrlEncoding);
}

std::optional<EzghQueue::Messages::key_type> keyOf(const QByteArray &cursor)
{
    const QByteArray plain = QByteArray::fromBase64(cursor, QByteArray::Base64UrlEncoding);
    const qsizetype space = plain.indexOf(' ');
    bool isNumber = false;
    const qint64 sent = plain.left(space).toLongLong(&isNumber);
    if (space < 0 || !isNumber)
        return std::nullopt;
    return std::pair(sent, plain.mid(space + 1));
}

} // namespace

QByteArray isoSeconds(qint64 ms)
{
    return isoMillis(ms * 1000).left(19) + 'Z';
}

EzghWorld::EzghWorld(quint64 seed, Clock clock)
    : m_clock(std::move(clock))
    , m_ids(seed)
{ }

void EzghWorld::advance()
{
    for (auto &[id, queue] : m_queues)
        expire(queue);
    for (EzghRedrive &redrive : m_redrives)
        advance(redrive);
}

//! What is older than the queue's retention, whatever queue it was in before (1.3).
void EzghWorld::expire(EzghQueue &queue)
{
    const qint64 oldest = now() - queue.retentionMs;
    while (!queue.messages.empty() && queue.messages.begin()->second.sentMs < oldest)
        queue.messages.erase(queue.messages.begin());
}

QByteArray EzghWorld::addQueue(const QByteArray &name, bool fifo, qint64 retentionSeconds)
{
    EzghQueue queue{
        .id = m_ids.timed(now() * 1000), .name = name, .fifo = fifo, .retentionMs = retentionSeconds * 1000};
    const QByteArray id = queue.id;
    m_queues.emplace(id, std::move(queue));
    return id;
}

EzghQueue *EzghWorld::queue(const QByteArray &id)
{
    const auto found = m_queues.find(id);
    return found == m_queues.end() ? nullptr : &found->second;
}

EzghQueue *EzghWorld::named(const QByteArray &name)
{
    const auto found = std::ranges::find(m_queues, name, [](const auto &entry) { return entry.second.name; });
    return found == m_queues.end() ? nullptr : &found->second;
}

bool EzghWorld::servesAsDeadLetterQueue(const QByteArray &queueId) const
{
    return std::ranges::any_of(m_queues, [&](const auto &entry) {
        return entry.second.policy && entry.second.policy->deadLetterQueue == queueId;
    });
}

EzghWorld::Done<void> EzghWorld::setPolicy(const QByteArray &queueId, std::optional<EzghPolicy> policy)
{
    EzghQueue *source = queue(queueId);
    if (source == nullptr)
        return ezghNoSuchQueue();
    if (policy) {
        const EzghQueue *target = queue(policy->deadLetterQueue);
        if (policy->maxReceiveCount < 1 || policy->maxReceiveCount > mostReceives)
            return ezghRefusal(400, "invalid_request", "maxReceiveCount must be from 1 to 1,000");
        if (target == nullptr || target == source)
            return ezghRefusal(400, "invalid_request", "deadLetterQueue must be another queue of the project");
        if (target->fifo != source->fifo)
            return ezghRefusal(400, "queue_type_mismatch", "both queues must be of one type");
    }
    source->policy = std::move(policy);
    return {};
}

EzghWorld::Done<void> EzghWorld::deleteQueue(const QByteArray &queueId)
{
    if (queue(queueId) == nullptr)
        return ezghNoSuchQueue();
    if (servesAsDeadLetterQueue(queueId))
        return ezghRefusal(409, "queue_in_use", "the queue serves as a dead-letter queue");
    m_queues.erase(queueId);
    return {};
}

QByteArray EzghWorld::send(EzghQueue &queue, Sending sending)
{
    const qint64 sentMs = sending.sentMs != 0 ? sending.sentMs : now();
    EzghMessage message{.id = m_ids.timed(sentMs * 1000),
                        .body = std::move(sending.body),
                        .attributes = std::move(sending.attributes),
                        .sentMs = sentMs,
                        .group = std::move(sending.group),
                        .delayedUntilMs = sending.delayMs > 0 ? now() + sending.delayMs : 0};
    if (queue.fifo)
        message.sequence = ++queue.lastSequence;
    QByteArray id = message.id;
    queue.messages.emplace(std::pair(sentMs, id), std::move(message));
    return id;
}

//! Groups of which a message is in flight: nothing behind it is handed out.
std::set<QByteArray> EzghWorld::blockedGroups(const EzghQueue &queue) const
{
    std::set<QByteArray> groups;
    for (const auto &[key, message] : queue.messages) {
        if (queue.fifo && message.hiddenUntilMs > now())
            groups.insert(message.group);
    }
    return groups;
}

std::vector<EzghMessage> EzghWorld::receive(EzghQueue &queue, int most, qint64 hiddenMs)
{
    std::vector<EzghMessage> received;
    const auto blocked = blockedGroups(queue); // before this batch, which may have several of a group
    for (auto it = queue.messages.begin(); it != queue.messages.end() && std::ssize(received) < most;) {
        const auto key = it->first;
        EzghMessage &message = it->second;
        ++it; // bury() takes it away
        if (message.hiddenUntilMs > now() || message.delayedUntilMs > now() || blocked.contains(message.group))
            continue;
        if (queue.policy && message.receiveCount >= queue.policy->maxReceiveCount) {
            bury(queue, key);
            continue;
        }
        ++message.receiveCount;
        message.hiddenUntilMs = now() + hiddenMs;
        message.receipt = m_ids.random();
        received.push_back(message);
    }
    return received;
}

EzghWorld::Done<void> EzghWorld::remove(EzghQueue &queue, const QByteArray &receipt)
{
    const auto found = std::ranges::find_if(queue.messages, [&](const auto &entry) {
        return !receipt.isEmpty() && entry.second.receipt == receipt && entry.second.hiddenUntilMs > now();
    });
    if (found == queue.messages.end())
        return ezghRefusal(404, "receipt_not_found", "no message is held by this receipt");
    queue.messages.erase(found);
    return {};
}

void EzghWorld::bury(EzghQueue &source, EzghQueue::Messages::key_type key, qint64 atMs)
{
    const auto found = source.messages.find(key);
    EzghQueue *target = source.policy ? queue(source.policy->deadLetterQueue) : nullptr;
    if (found == source.messages.end() || target == nullptr)
        return;
    EzghMessage message = std::move(found->second);
    source.messages.erase(found);
    message.receiveCount = 0;
    message.hiddenUntilMs = 0;
    message.receipt.clear();
    message.attributes.emplace_back("ezgh.sourceQueue", source.id);
    message.attributes.emplace_back("ezgh.deadLetteredAt", isoSeconds(atMs != 0 ? atMs : now()));
    if (target->fifo)
        message.sequence = ++target->lastSequence;
    target->messages.emplace(std::move(key), std::move(message));
    expire(*target);
}

QByteArray EzghWorld::addDeadLetter(EzghQueue &deadQueue, const QByteArray &sourceId, Sending sending, qint64 buriedMs)
{
    sending.attributes.emplace_back("ezgh.sourceQueue", sourceId);
    sending.attributes.emplace_back("ezgh.deadLetteredAt", isoSeconds(buriedMs != 0 ? buriedMs : now()));
    return send(deadQueue, std::move(sending));
}

void EzghWorld::hide(EzghQueue &queue, const QByteArray &messageId, qint64 untilMs)
{
    for (auto &[key, message] : queue.messages) {
        if (message.id == messageId)
            message.hiddenUntilMs = untilMs;
    }
}

EzghWorld::Done<EzghWorld::Page> EzghWorld::peek(EzghQueue &queue, int limit, const QByteArray &cursor)
{
    const auto from = cursor.isNull() ? std::nullopt : keyOf(cursor);
    if (limit < 1 || limit > mostRows)
        return ezghRefusal(400, "invalid_request", "limit must be from 1 to 100");
    if (!cursor.isNull() && !from)
        return ezghRefusal(400, "invalid_request", "the cursor is none of ours");
    while (!queue.peeks.empty() && queue.peeks.front() <= now() - 1000)
        queue.peeks.pop_front();
    if (queue.peeks.size() >= mostPeeks)
        return std::unexpected(EzghRefusal{.status = 429,
                                           .code = "too_many_requests",
                                           .message = "10 peeks a second are taken of a queue",
                                           .retryAfterSeconds = 1});
    queue.peeks.push_back(now());
    m_audit.push_back({now(), queue.id});
    Page page;
    auto it = from ? queue.messages.upper_bound(*from) : queue.messages.begin();
    for (; it != queue.messages.end() && std::ssize(page.messages) < limit; ++it)
        page.messages.push_back(&it->second);
    if (it != queue.messages.end())
        page.next = pageCursorOf(std::prev(it)->first);
    return page;
}

EzghWorld::Done<const EzghRedrive *> EzghWorld::startRedrive(const QByteArray &queueId,
                                                             std::optional<QByteArray> destination)
{
    const EzghQueue *source = queue(queueId);
    if (source == nullptr)
        return ezghNoSuchQueue();
    const EzghQueue *target = destination ? queue(*destination) : source;
    if (target == nullptr || (destination && target == source))
        return ezghRefusal(400, "invalid_request", "destinationQueueId must be another queue of the project");
    if (target->fifo != source->fifo)
        return ezghRefusal(400, "queue_type_mismatch", "both queues must be of one type");
    for (EzghRedrive &redrive : m_redrives)
        advance(redrive);
    if (std::ranges::any_of(m_redrives, [&](const EzghRedrive &r) { return r.queue == queueId && !r.finishedMs; }))
        return ezghRefusal(409, "redrive_active", "a redrive of this queue is running");
    EzghRedrive redrive{
        .id = m_ids.timed(now() * 1000), .queue = queueId, .destination = std::move(destination), .startedMs = now()};
    for (const auto &[key, message] : source->messages)
        redrive.left.push_back(key);
    m_redrives.push_back(std::move(redrive));
    return &m_redrives.back();
}

std::vector<const EzghRedrive *> EzghWorld::redrives(const QByteArray &queueId) const
{
    std::vector<const EzghRedrive *> found;
    for (const EzghRedrive &redrive : m_redrives) {
        if (redrive.queue == queueId)
            found.push_back(&redrive);
    }
    std::ranges::reverse(found);
    return found;
}

void EzghWorld::advance(EzghRedrive &redrive)
{
    const qint64 most = (now() - redrive.startedMs) * m_rate / 1000;
    while (redrive.looked < redrive.left.size() && qint64(redrive.looked) < most) {
        const auto outcome = moveBack(redrive, redrive.left[redrive.looked++]);
        redrive.moved += outcome == true ? 1 : 0;
        redrive.skipped += outcome == false ? 1 : 0;
    }
    // Done first and finished a moment later: the page tells to wait for both (1.5).
    if (redrive.done && !redrive.finishedMs)
        redrive.finishedMs = now();
    if (redrive.looked == redrive.left.size())
        redrive.done = true;
}

std::optional<bool> EzghWorld::moveBack(EzghRedrive &redrive, const EzghQueue::Messages::key_type &key)
{
    EzghQueue *source = queue(redrive.queue);
    const auto found = source != nullptr ? source->messages.find(key) : EzghQueue::Messages::iterator();
    if (source == nullptr || found == source->messages.end())
        return std::nullopt;
    EzghMessage &message = found->second;
    const auto whence
        = std::ranges::find(message.attributes, "ezgh.sourceQueue", &std::pair<QByteArray, QByteArray>::first);
    const QByteArray targetId = redrive.destination ? *redrive.destination
        : whence == message.attributes.end()        ? QByteArray()
                                                    : whence->second;
    EzghQueue *target = queue(targetId);
    if (message.hiddenUntilMs > now() || target == nullptr)
        return false;
    EzghMessage moved = std::move(message);
    source->messages.erase(found);
    std::erase_if(moved.attributes, [](const auto &attribute) { return attribute.first.startsWith("ezgh."); });
    moved.receiveCount = 0;
    if (target->fifo)
        moved.sequence = ++target->lastSequence;
    target->messages.emplace(key, std::move(moved));
    expire(*target); // sentAt is kept: it may be too old for this queue
    return true;
}

} // namespace dlo::practice
