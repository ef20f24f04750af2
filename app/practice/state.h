// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "practice/dlqbudget.h"
#include "practice/ids.h"
#include "practice/letterindex.h"
#include "practice/queuemetrics.h"
#include "practice/subcluster.h"

#include <expected>
#include <optional>
#include <variant>

namespace dlo::practice {

/*! All that the practice broker knows: queues, partitions and their logs, consumer groups, dead letters. No HTTP, no
   clock of its own (calls that need one take the time), not thread-safe: its owner holds a lock. The rules are those of
   the profile (queen-http.md sections 3, 4, 8 and 9; observed, Facts). */
class State
{
public:
    State(Profile profile, quint64 seed);

    [[nodiscard]] Profile profile() const { return m_profile; }
    //! Queue IDs depend on it, so that brokers with one seed differ, and a restarted one keeps its identity.
    void setPort(quint16 port) { m_port = port; }
    [[nodiscard]] IdSource &ids() { return m_ids; }
    //! Transaction ids of letters that no list can be made with: PracticeBroker::spoil().
    QSet<QByteArray> spoilt;
    bool hasFulfilment = false; //!< that queue was seeded, so its consumer runs
    DlqBudget budget;
    QueueMetrics metrics;
    SubCluster subCluster;

    // Queues and partitions
    [[nodiscard]] Queue *queue(const QByteArray &name) const { return m_queueByName.value(name, nullptr); }
    [[nodiscard]] const std::vector<std::unique_ptr<Queue>> &queues() const { return m_queues; } //!< oldest first
    [[nodiscard]] std::vector<Queue *> queuesIncludingHidden() const;
    //! The same without those of a sub-cluster that is down.
    [[nodiscard]] std::vector<Queue *> reachableQueues() const;
    Queue &ensureQueue(const QByteArray &name, qint64 us);
    Partition &ensurePartition(Queue &queue, const QByteArray &name, qint64 us);
    //! By uuid (any case), on raft also by its small number.
    [[nodiscard]] Partition *partition(const QByteArray &id) const;
    [[nodiscard]] Partition *partition(const QByteArray &queueName, const QByteArray &name) const;
    bool deleteQueue(const QByteArray &name);
    //! Makes \a group a filtered group of \a source, unless it is one. Its hidden queue starts with the stored
    //! messages.
    void filterGroup(Queue &source, const QByteArray &group, const GroupFilter &filter, qint64 us);
    //! Makes \a reader receive the messages of \a source that pass \a filter, \a withHistory also the stored ones. If
    //! it reads that source already, only the filter changes.
    void addSource(Queue &reader, Queue &source, const GroupFilter &filter, bool withHistory);
    //! Removes the group's cursors, and its hidden queues with their dead letters. Returns the number of cursors.
    qint64 deleteGroup(const QByteArray &group);

    // Producing
    struct Push
    {
        QByteArray queue;
        QByteArray partition = "Default";
        QByteArray transactionId = {}; //!< empty: one is made
        QByteArray traceId = {};
        QByteArray producerSub = {};
        QByteArray payload = {}; //!< as it came
        std::optional<QByteArray> stored = std::nullopt; //!< normalised already (C++); nothing: payload
        MessageHeaders headers = {};
        bool seeded = false;
    };
    struct Pushed
    {
        bool duplicate = false;
        QByteArray messageId = {};
        QByteArray partitionId = {};
        QByteArray transactionId = {};
        qint64 offset = 0;
    };
    Pushed push(const Push &item, qint64 us);
    //! The message that a push of this transaction id would be a duplicate of.
    [[nodiscard]] const Message *duplicateOf(const Partition &partition, const QByteArray &transactionId,
                                             qint64 us) const;
    //! The payload as a consumer gets it.
    [[nodiscard]] QByteArray readable(const Message &message) const;
    //! The sealed payload opened; nothing when it cannot be.
    [[nodiscard]] static std::optional<QByteArray> opened(const QByteArray &envelope);

    // Consuming
    struct PopRequest
    {
        QByteArray queue;
        QByteArray partition = {}; //!< empty: any
        QByteArray group = {}; //!< empty: queue mode
        QByteArray subscriptionMode = {};
        std::optional<qint64> subscriptionFromUs = std::nullopt;
        qint64 batch = 1; //!< messages at most, over all partitions
        qint64 partitions = 1; //!< at most; one when the partition is named
        bool autoAck = false;
    };
    struct Popped
    {
        enum class Outcome
        {
            Messages,
            Empty,
            LeaseHeld,
            NothingAvailable
        };
        struct Taken
        {
            const Message *message;
            Partition *partition;
            int attempt;
        };
        Outcome outcome = Outcome::NothingAvailable;
        Partition *partition = nullptr; //!< the first one
        QByteArray leaseId = {}; //!< the same for every partition
        std::vector<Taken> messages = {};
        int partitionsClaimed = 1;
    };
    Popped pop(const PopRequest &request, qint64 us);
    struct Ack
    {
        QByteArray transactionId;
        QByteArray partitionId;
        QByteArray leaseId = {};
        QByteArray group = {};
        QByteArray status = "completed";
        QByteArray error = {};
    };
    struct Acked
    {
        bool success = false;
        bool dead = false;
        bool dropped = false;
        bool leaseReleased = false;
        bool noop = false;
        QByteArray error = {}; //!< null when none
        const Partition *partition = nullptr;
    };
    Acked ack(const Ack &ack, qint64 us);
    //! Why ack() would not take this, null when it would; changes nothing. Without a lease of its own the
    //! acknowledgement needs one of \a leases, if there are any. A message consumed already is refused on Rust brokers,
    //! a completed one too.
    [[nodiscard]] QByteArray refusalOf(const Ack &ack, const QList<QByteArray> &leases, qint64 us) const;
    //! The lease's new end, nothing when there is no such lease.
    std::optional<qint64> extend(const QByteArray &leaseId, qint64 seconds, qint64 us);
    //! Moves a group's cursor of a partition (the seek routes).
    static void seek(Partition &partition, const QByteArray &group, std::optional<qint64> fromUs);

    // Dead letters
    [[nodiscard]] LetterIndex &letters() { return m_letters; }
    [[nodiscard]] const LetterIndex &letters() const { return m_letters; }
    //! Files a dead letter as far as the budget allows. Null if it was not filed.
    DeadLetter *bury(Partition &partition, qint64 offset, const QByteArray &group, const QByteArray &error, int retries,
                     qint64 us);
    //! Fault::Gone: somebody else removes these rows.
    void takeAway(const std::vector<DeadLetter *> &rows);
    //! Rust: removes all rows of the address. C++: the message too. The number of rows, nothing when there is nothing
    //! at the address.
    std::optional<int> erase(Partition &partition, const QByteArray &transactionId);
    struct Moved
    {
        Pushed pushed = {};
        QByteArray queue = {};
        QByteArray partition = {};
    };
    //! Pushes the row's payload under \a transactionId to a destination (empty: where it came from). The row stays.
    Moved republish(const DeadLetter &letter, const QByteArray &queue, const QByteArray &partition,
                    const QByteArray &transactionId, qint64 us);
    //! What a replay publishes. Before 1.6: the reprinted payload, or null. 1.6: the jsonb text. 2.x: the stored bytes.
    [[nodiscard]] QByteArray replayedPayload(const DeadLetter &letter) const;

    //! Messages of a partition that a group has not consumed, and those under its lease.
    struct Counts
    {
        qint64 total = 0;
        qint64 pending = 0;
        qint64 processing = 0;
        qint64 completed = 0;
        qint64 unread = 0; //!< the pending ones that no group or reader will take
    };
    [[nodiscard]] static Counts countsFor(const Partition &partition, const QByteArray &group, qint64 us);
    //! Over the groups that read the partition, filtered ones included: the one that is most behind.
    [[nodiscard]] Counts counts(const Partition &partition, qint64 us) const;

    //! Deletes what retention says must go; dead letters with it on C++ only.
    void applyRetention(qint64 us);
    //! Deletes one message as retention does.
    void expire(Partition &partition, Message &message);
    //! See PracticeBroker::backdate().
    void backdate(const Queue &queue, qint64 byUs);

    // Maintenance: pushes wait outside of the log (queen-http.md sections 3.2 and 4; observed, section Z).
    bool maintenance = false;
    std::vector<Push> buffered; //!< to be pushed when it ends
    void drain(qint64 us);

    struct Trace
    {
        QByteArray id, transactionId, partitionId, group, eventType, data, names, workerId;
        qint64 createdUs = 0;
    };
    std::vector<Trace> traces;

    std::vector<QByteArray> takenRows; //!< payloads of the rows that somebody else removed, see takeAway()

private:
    void link(Queue &reader, const Partition &from, const Message &message);
    void forget(const Queue &queue);
    [[nodiscard]] QByteArray sealed(const QByteArray &plain);
    Cursor &cursorFor(Queue &queue, Partition &partition, const PopRequest &request, qint64 us);
    [[nodiscard]] static bool claimable(const Partition &partition, const Cursor &cursor);
    //! Of one partition. \a leaseId: that of the partitions claimed already, empty for the first.
    Popped claim(Partition &partition, Cursor &cursor, const PopRequest &request, const QByteArray &leaseId, qint64 us);
    static void consume(Cursor &cursor, qint64 offset, const Partition &partition, qint64 us);
    void fail(Acked &result, Partition &partition, Cursor &cursor, const Ack &ack, qint64 offset, qint64 us);

    Profile m_profile;
    IdSource m_ids;
    quint16 m_port = 0;
    std::vector<std::unique_ptr<Queue>> m_queues;
    QHash<QByteArray, Queue *> m_queueByName;
    QHash<QByteArray, Partition *> m_partitions; //!< by uuid
    std::vector<Partition *> m_byNumber;
    LetterIndex m_letters;
    quint64 m_serial = 0;
};

} // namespace dlo::practice
