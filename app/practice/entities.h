// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "practice/groupfilter.h"
#include "practice/messageheaders.h"
#include "practice/queueoptions.h"

#include <QByteArray>
#include <QHash>
#include <QSet>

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
    quint64 serial = 0; //!< order of pushes over all partitions
    bool encrypted = false;
    bool deleted = false;
    bool seeded = false; //!< was there at the start
};

//! A consumer's claim on messages of a partition.
struct Lease
{
    QByteArray id = {}; //!< empty: none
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
        return found == offsets.cend() ? nullptr : &log[std::size_t(*found)];
    }
};

//! How a group began to read a queue.
struct Subscription
{
    qint64 createdUs = 0;
    qint64 fromUs = 0; //!< older messages are skipped
    QByteArray mode = {}; //!< null when nothing was said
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

    //! By group: the hidden queue of each filtered group, which receives the messages that pass its filter.
    std::map<QByteArray, std::unique_ptr<Queue>> readers;
    const Queue *source = nullptr; //!< of a hidden queue
    GroupFilter filter; //!< of a hidden queue

    //! The name under which its consumer groups are listed.
    [[nodiscard]] const QByteArray &shownName() const { return source == nullptr ? name : source->name; }
};

} // namespace dlo::practice
