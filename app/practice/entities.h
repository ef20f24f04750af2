// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "practice/groupfilter.h"
#include "practice/messageheaders.h"
#include "practice/queueoptions.h"

#include <QByteArray>
#include <QHash>
#include <QSet>

#include <algorithm>
#include <deque>
#include <map>
#include <memory>
#include <vector>

namespace dlo::practice {

struct Queue;
struct Partition;

//! The name that stands for "no consumer group" on the wire (queen-http.md section 6.3).
inline constexpr char queueMode[] = "__QUEUE_MODE__";

//! One message of a partition's log; its offset is its place in the log.
struct Message
{
    QByteArray id;
    QByteArray transactionId;
    QByteArray traceId; //!< null when there is none
    QByteArray producerSub; //!< null when there is none
    QByteArray pushed; //!< the payload as it came
    QByteArray stored; //!< as this generation keeps it, an envelope on an encrypted queue
    MessageHeaders headers;
    qint64 createdUs = 0;
    qint64 offset = 0;
    qint64 previousUse = -1; //!< offset of the last message before it with the same transaction id
    quint64 serial = 0; //!< order of pushes over all partitions
    bool encrypted = false;
    bool deleted = false;
    bool seeded = false; //!< was there at the start
};

//! A consumer's claim on messages of a partition.
struct Lease
{
    QByteArray id = {}; //!< empty: none
    qint64 startedUs = 0;
    qint64 expiresUs = 0;
    qint64 end = 0; //!< offset behind the last message of the batch
    [[nodiscard]] bool isActive(qint64 us) const { return !id.isEmpty() && us < expiresUs; }
};

//! Where a consumer group stands in a partition.
struct Cursor
{
    qint64 next = 0; //!< first offset not consumed
    QSet<qint64> done = {}; //!< consumed ones behind it
    Lease lease = {};
    int budgetUsed = 0; //!< failures since the last success
    qint64 deliveredFrom = -1; //!< where the last batch began
    int deliveries = 0; //!< batches that began there
    qint64 lastConsumedUs = 0;
    qint64 totalConsumed = 0;
    qint64 batches = 0;

    [[nodiscard]] bool hasConsumed(qint64 offset) const { return offset < next || done.contains(offset); }
};

//! One row of the dead-letter list.
struct DeadLetter
{
    QByteArray rowId;
    QByteArray messageId;
    Partition *partition = nullptr;
    QByteArray group;
    QByteArray transactionId;
    QByteArray payload; //!< snapshot on Rust brokers (an envelope on 1.x when encrypted)
    MessageHeaders headers;
    QByteArray listed; //!< \c payload as the list shows it; null if it makes its page unreadable (1.x)
    bool bodyDropped = false; //!< stored past the body budget: \c payload is empty
    QByteArray error;
    QByteArray producerSub;
    int retries = 0;
    qint64 createdUs = 0;
    qint64 failedUs = 0;
    qint64 offset = 0;
    quint64 serial = 0; //!< breaks ties of failedUs
    bool encrypted = false;

    //! The size of Queen's record of it.
    [[nodiscard]] qint64 storedBytes() const
    {
        qint64 bytes = 70 + group.size() + transactionId.size() + payload.size() + error.size();
        for (const auto &[name, value] : headers)
            bytes += 3 + name.size() + value.size();
        return headers.empty() ? bytes : bytes + 6;
    }
};

struct Partition
{
    QByteArray id;
    int number = 0; //!< the small integer of raft brokers
    QByteArray name;
    Queue *queue = nullptr;
    qint64 createdUs = 0;
    std::deque<Message> log;
    QHash<QByteArray, qint64> offsets; //!< newest offset of a transaction id
    std::map<QByteArray, Cursor> cursors; //!< by group
    QHash<QByteArray, std::vector<DeadLetter *>> dead; //!< by transaction id, oldest row first
    qint64 deadEver = 0;
    int deadNow = 0;
    int deletedCount = 0;

    //! The newest with this transaction id; null if there is none.
    [[nodiscard]] const Message *message(const QByteArray &transactionId) const
    {
        const auto found = offsets.constFind(transactionId);
        return found == offsets.cend() || log[std::size_t(*found)].deleted ? nullptr : &log[std::size_t(*found)];
    }
    //! The oldest with this transaction id from offset \a from on, otherwise the newest; null if there is none.
    [[nodiscard]] const Message *firstMessage(const QByteArray &transactionId, qint64 from = 0) const
    {
        const Message *first = message(transactionId);
        while (first != nullptr && first->previousUse >= from && !log[std::size_t(first->previousUse)].deleted)
            first = &log[std::size_t(first->previousUse)];
        return first;
    }
    const Message &append(Message added)
    {
        added.offset = std::ssize(log);
        added.previousUse = offsets.value(added.transactionId, -1);
        offsets.insert(added.transactionId, added.offset);
        return log.emplace_back(std::move(added));
    }
};

//! How a group began to read a queue.
struct Subscription
{
    qint64 createdUs = 0;
    qint64 fromUs = 0; //!< older messages are skipped
    QByteArray mode = {}; //!< null when nothing was said
    bool onlyNamesPartitions = false; //!< Queen then has no record of it
};

//! A queue that another one reads.
struct QueueSource
{
    QByteArray queue; //!< it may have been deleted since
    GroupFilter filter;
};

struct Queue
{
    QByteArray id;
    QByteArray name;
    QByteArray namespaceName;
    QByteArray task;
    qint64 createdUs = 0;
    QueueOptions options;
    std::vector<std::unique_ptr<Partition>> partitions;
    QHash<QByteArray, Partition *> byName;
    std::map<QByteArray, Subscription> subscriptions; //!< by group
    qint64 deadNow = 0; //!< without those of its filtered groups

    //! By group: the hidden queue of each filtered group, which receives the messages that pass its filter.
    std::map<QByteArray, std::unique_ptr<Queue>> filteredGroups;
    const Queue *source = nullptr; //!< of a hidden queue
    std::vector<QueueSource> sources; //!< of a hidden queue or a reading queue
    std::vector<Queue *> readers; //!< those that have it among their sources
    QByteArray partitionBy; //!< the payload's member that names a reading queue's partition; empty: as in the source

    //! The name under which its consumer groups are listed.
    [[nodiscard]] const QByteArray &shownName() const { return source == nullptr ? name : source->name; }
    //! Null unless it is a hidden queue.
    [[nodiscard]] QByteArray filteredGroup() const
    {
        return source == nullptr ? QByteArray() : name.sliced(source->name.size() + 1);
    }
    //! \a sourceName must be among its sources.
    [[nodiscard]] const GroupFilter &filterFor(const QByteArray &sourceName) const
    {
        return std::ranges::find(sources, sourceName, &QueueSource::queue)->filter;
    }
};

} // namespace dlo::practice
