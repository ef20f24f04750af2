// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/state.h"

#include "practice/practicekey.h"
#include "practice/profiles.h"
#include "practice/reprint.h"

#include "base/core/secret.h"
#include "payload/document/envelope.h"

#include <QCryptographicHash>

#include <algorithm>
#include <ranges>

namespace dlo::practice {

State::State(Profile profile, quint64 seed)
    : m_profile(profile)
    , m_ids(seed)
    , m_letters(isQueen3(profile))
{ }

Queue &State::ensureQueue(const QByteArray &name, qint64 us)
{
    if (Queue *known = queue(name))
        return *known;
    auto made = std::make_unique<Queue>();
    const QByteArray place = QByteArray::number(m_port) + ' ' + name;
    made->id
        = m_ids.random().chopped(12) + QCryptographicHash::hash(place, QCryptographicHash::Sha256).toHex().first(12);
    made->name = name;
    // Both generations split a dotted name (observed, section O: a name without a dot is its own namespace).
    const qsizetype dot = name.indexOf('.');
    made->namespaceName = dot < 0 ? name : name.left(dot);
    made->task = dot < 0 ? QByteArray("") : name.mid(dot + 1);
    made->createdUs = us;
    made->options = QueueOptions(m_profile);
    if (isRust(m_profile))
        made->options.leaseTime = 60;
    m_queueByName.insert(name, made.get());
    m_queues.push_back(std::move(made));
    return *m_queues.back();
}

Partition &State::ensurePartition(Queue &queue, const QByteArray &name, qint64 us)
{
    if (Partition *known = queue.byName.value(name, nullptr))
        return *known;
    auto made = std::make_unique<Partition>();
    made->id = m_ids.random();
    made->name = name;
    made->queue = &queue;
    made->createdUs = us;
    Partition &partition = *made;
    m_partitions.insert(partition.id, &partition);
    m_byNumber.push_back(&partition);
    partition.number = int(m_byNumber.size());
    queue.byName.insert(name, &partition);
    if (queue.source == nullptr)
        metrics.add(queue, us, {.partitionsCreated = 1});
    queue.partitions.push_back(std::move(made));
    return partition;
}

Partition *State::partition(const QByteArray &id) const
{
    if (isUuid(id))
        return m_partitions.value(id.toLower(), nullptr);
    if (!isRaft(m_profile))
        return nullptr;
    bool valid = false;
    const int number = id.toInt(&valid);
    if (!valid || number < 1 || number > std::ssize(m_byNumber))
        return nullptr;
    return m_byNumber[std::size_t(number) - 1];
}

Partition *State::partition(const QByteArray &queueName, const QByteArray &name) const
{
    const Queue *found = queue(queueName);
    return found == nullptr ? nullptr : found->byName.value(name, nullptr);
}

std::vector<Queue *> State::queuesIncludingHidden() const
{
    std::vector<Queue *> all;
    for (const auto &queue : m_queues) {
        all.push_back(queue.get());
        for (const auto &[group, reader] : queue->filteredGroups)
            all.push_back(reader.get());
    }
    return all;
}

std::vector<Queue *> State::reachableQueues() const
{
    std::vector<Queue *> reachable = queuesIncludingHidden();
    std::erase_if(reachable, [this](const Queue *queue) { return subCluster.hides(queue->name); });
    return reachable;
}

void State::forget(const Queue &queue)
{
    for (DeadLetter *letter : m_letters.list({.queue = queue.name}))
        m_letters.remove(letter);
    for (const auto &partition : queue.partitions) {
        m_partitions.remove(partition->id);
        m_byNumber[std::size_t(partition->number) - 1] = nullptr;
    }
    for (const QueueSource &source : queue.sources) {
        if (Queue *read = this->queue(source.queue))
            std::erase(read->readers, &queue);
    }
    metrics.forget(queue);
    m_queueByName.remove(queue.name);
}

bool State::deleteQueue(const QByteArray &name)
{
    const Queue *gone = queue(name);
    if (gone == nullptr || gone->source != nullptr)
        return false;
    for (const auto &[group, reader] : gone->filteredGroups)
        forget(*reader);
    forget(*gone);
    std::erase_if(m_queues, [gone](const auto &queue) { return queue.get() == gone; });
    return true;
}

void State::filterGroup(Queue &source, const QByteArray &group, const GroupFilter &filter, qint64 us)
{
    std::unique_ptr<Queue> &reader = source.filteredGroups[group];
    if (reader)
        return;
    reader = std::make_unique<Queue>();
    reader->id = m_ids.random();
    reader->name = source.name + hiddenQueueSeparator + group;
    reader->createdUs = us;
    reader->options = source.options;
    reader->source = &source;
    m_queueByName.insert(reader->name, reader.get());
    addSource(*reader, source, filter, true);
}

void State::addSource(Queue &reader, Queue &source, const GroupFilter &filter, bool withHistory)
{
    if (const auto known = std::ranges::find(reader.sources, source.name, &QueueSource::queue);
        known == reader.sources.end())
        reader.sources.push_back({source.name, filter});
    else
        known->filter = filter;
    if (std::ranges::contains(source.readers, &reader))
        return;
    source.readers.push_back(&reader);
    reader.options.dedupWindowSeconds = source.options.dedupWindowSeconds;
    reader.options.encryptionEnabled = source.options.encryptionEnabled;
    if (!withHistory)
        return;
    for (const auto &partition : source.partitions) {
        for (const Message &message : partition->log)
            link(reader, *partition, message);
    }
}

void State::link(Queue &reader, const Partition &from, const Message &message)
{
    if (message.deleted)
        return;
    const QByteArray payload = readable(message);
    if (!reader.filterFor(from.queue->name).accepts(payload))
        return;
    QByteArray name = from.name;
    if (!reader.partitionBy.isEmpty()) {
        const auto doc = JsonDoc::parse(payload, JsonDoc::Rules::Verbatim);
        const JsonDoc::Value key = doc ? doc->root()[reader.partitionBy] : JsonDoc::Value();
        if (!key.isString() && !key.is(JsonDoc::Kind::Number))
            return;
        name = key.isString() ? key.text() : key.raw();
    }
    Partition &partition = ensurePartition(reader, name, message.createdUs);
    if (reader.source == nullptr && duplicateOf(partition, message.transactionId, message.createdUs) != nullptr)
        return;
    const Message &linked = partition.append(message);
    for (Queue *next : reader.readers)
        link(*next, partition, linked);
}

qint64 State::deleteGroup(const QByteArray &group)
{
    qint64 cursors = 0;
    for (Queue *queue : queuesIncludingHidden()) {
        queue->subscriptions.erase(group);
        for (const auto &partition : queue->partitions)
            cursors += qint64(partition->cursors.erase(group));
    }
    for (const auto &queue : m_queues) {
        if (const auto reader = queue->filteredGroups.extract(group))
            forget(*reader.mapped());
    }
    return cursors;
}

const Message *State::duplicateOf(const Partition &partition, const QByteArray &transactionId, qint64 us) const
{
    const qint64 offset = partition.offsets.value(transactionId, -1);
    const Message *message = offset < 0 ? nullptr : &partition.log[std::size_t(offset)];
    // C++: as long as the row exists, without a window (observed, Push).
    if (message == nullptr || !isRust(m_profile))
        return message;
    const qint64 window = partition.queue->options.dedupWindowSeconds;
    return us - message->createdUs < window * 1'000'000 ? message : nullptr;
}

State::Pushed State::push(const Push &item, qint64 us)
{
    Queue &queue = ensureQueue(item.queue, us);
    Partition &partition = ensurePartition(queue, item.partition, us);
    Pushed result{.messageId = {}, .partitionId = partition.id, .transactionId = item.transactionId};
    if (!item.transactionId.isEmpty()) {
        if (const Message *known = duplicateOf(partition, item.transactionId, us)) {
            result.duplicate = true;
            result.messageId = known->id;
            result.offset = partition.offsets.value(item.transactionId);
            return result;
        }
    }
    Message message;
    message.id = m_ids.timed(us);
    if (result.transactionId.isEmpty())
        result.transactionId = isRust(m_profile) ? message.id : m_ids.random();
    message.transactionId = result.transactionId;
    message.traceId = item.traceId;
    message.producerSub = item.producerSub;
    if (storesHeaders(m_profile))
        message.headers = item.headers;
    message.pushed = item.payload;
    message.stored = item.stored.value_or(item.payload);
    message.encrypted = queue.options.encryptionEnabled;
    if (message.encrypted)
        message.stored = sealed(message.stored);
    message.createdUs = us;
    message.serial = ++m_serial;
    message.seeded = item.seeded;
    result.messageId = message.id;
    const Message &stored = partition.append(std::move(message));
    result.offset = stored.offset;
    for (Queue *reader : queue.readers)
        link(*reader, partition, stored);
    return result;
}

QByteArray State::sealed(const QByteArray &plain)
{
    const auto envelope = envelope::seal(plain, Secret(practiceKey), m_ids.bytes(16));
    if (!envelope)
        return plain;
    if (isRust(m_profile))
        return *envelope;
    const auto doc = JsonDoc::parse(*envelope, JsonDoc::Rules::Strict);
    return doc ? normalised(doc->root()).value_or(*envelope) : *envelope;
}

std::optional<QByteArray> State::opened(const QByteArray &envelope)
{
    const Secret key(practiceKey);
    auto opened = envelope::openWithAny(envelope, {&key, 1});
    if (!opened)
        return std::nullopt;
    return std::move(opened->plain);
}

QByteArray State::readable(const Message &message) const
{
    return message.encrypted ? opened(message.stored).value_or(message.stored) : message.stored;
}

void State::drain(qint64 us)
{
    for (const Push &item : std::exchange(buffered, {}))
        push(item, us);
}

void State::applyRetention(qint64 us)
{
    for (const Queue *queue : queuesIncludingHidden()) {
        budget.trim(*queue, m_letters);
        const QueueOptions &options = queue->options;
        const auto cutoff = [us](qint64 seconds) { return seconds > 0 ? us - seconds * 1'000'000 : 0; };
        const qint64 oldest = std::max(cutoff(options.retentionEnabled ? options.retentionSeconds : 0),
                                       cutoff(options.maxWaitTimeSeconds));
        if (oldest <= 0)
            continue;
        for (const auto &partition : queue->partitions) {
            for (Message &message : partition->log) {
                if (message.createdUs >= oldest)
                    break;
                expire(*partition, message);
            }
        }
    }
}

void State::expire(Partition &partition, Message &message)
{
    if (message.deleted)
        return;
    message.deleted = true;
    ++partition.deletedCount;
    if (isQueen3(m_profile)) { // Its ID stays in the deduplication window, and its readers hold only links to it.
        for (const Queue *reader : partition.queue->readers) {
            for (const auto &linked : reader->partitions) {
                for (qint64 offset = linked->offsets.value(message.transactionId, -1); offset >= 0;) {
                    Message &copy = linked->log[std::size_t(offset)];
                    if (copy.id == message.id)
                        expire(*linked, copy);
                    offset = copy.previousUse;
                }
            }
        }
        return;
    }
    if (partition.offsets.value(message.transactionId, -1) == message.offset)
        partition.offsets.remove(message.transactionId);
    // Observed, section T: on the C++ broker a dead letter hangs on its message.
    if (isRust(m_profile))
        return;
    for (DeadLetter *letter : m_letters.at(partition, message.transactionId))
        m_letters.remove(letter);
}

void State::backdate(const Queue &queue, qint64 byUs)
{
    metrics.backdate(queue, byUs);
    for (const auto &partition : queue.partitions) {
        for (Message &message : partition->log)
            message.createdUs -= byUs;
    }
    const auto newestFirst = m_letters.list({.queue = queue.name});
    for (DeadLetter *row : std::views::reverse(newestFirst)) {
        if (row->partition->queue != &queue)
            continue;
        DeadLetter older = *row;
        older.createdUs -= byUs;
        older.failedUs -= byUs;
        m_letters.remove(row);
        m_letters.add(std::move(older));
    }
    for (const Queue *reader : queue.readers)
        backdate(*reader, byUs);
}

} // namespace dlo::practice
