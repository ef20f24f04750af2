// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/handling.h"
#include "brokers/readreport.h"
#include "brokers/slice.h"

#include <QByteArray>
#include <QMap>
#include <QString>
#include <QStringList>

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <vector>

namespace dlo {

//! Milliseconds since the epoch, UTC.
using EpochMs = qint64;

//! Where a queue's messages go once they were received too often.
struct RedrivePolicy
{
    QString deadLetterQueue = {}; //!< by name
    int maxReceiveCount = 1; //!< deliveries before it; 1 to 1,000

    bool operator==(const RedrivePolicy &) const = default;
};

//! Why the messages that fail in a queue are discarded although it is configured to dead-letter them.
enum class DeadLetterFault : std::uint8_t
{
    None,
    RouteMissing, //!< Queue::deadLetterRoute does not exist
    RoutesNowhere, //!< it exists, but delivers this queue's dead letters to no queue
};

//! A queue. An empty optional is *unknown*, never zero.
struct Queue
{
    QString name = {};
    QString nameSpace = {};
    QString task = {};
    std::optional<qint64> partitions = std::nullopt;
    std::optional<qint64> pending = std::nullopt;
    //! Dead letters lying in it now; only set from a figure that is a depth, never from a lifetime counter.
    std::optional<qint64> deadLetters = std::nullopt;
    //! Payloads are encrypted at rest, by the queue's present options; unknown where the list has none.
    std::optional<bool> encrypted = std::nullopt;
    //! What the broker addresses it by, where that is not its name (an id, an address); plain text to show.
    QString id = {};
    //! Of brokers whose dead letters lie in queues of their own: where this one's go, and whose lie in this one.
    std::optional<RedrivePolicy> policy = std::nullopt;
    QStringList sources = {}; //!< names
    std::optional<bool> fifo = std::nullopt;
    std::optional<qint64> retentionSeconds = std::nullopt;
    bool marked = false; //!< the user marked it as a DLQ (deadLetterQueuesOption)
    QString defaultDestination = {}; //!< of a marked queue, for messages that name no source; may be empty
    std::optional<qint64> inFlight = std::nullopt; //!< received by a consumer and not yet deleted; approximate
    QString type = {}; //!< the broker's own word, where it has several kinds of queue
    std::optional<qint64> consumers = std::nullopt;
    bool errorQueue = false; //!< a DLQ by its name: a framework moves failed messages there itself
    QStringList retriesTo = {}; //!< not empty for a retry queue, whose messages wait and then return to these queues
    std::optional<qint64> retryDelayMs = std::nullopt; //!< of a retry queue, unless each message has its own
    bool isRetryStage = false; //!< with \c retriesTo: consumers retry from this queue, so nothing returns by itself
    QString deadLetterRoute = {}; //!< the exchange that its dead letters pass through, if any
    DeadLetterFault deadLetterFault = DeadLetterFault::None;
    //! Not empty for a queue that reads others and accepts no messages itself: each source, and its filter if any.
    QMap<QString, QString> readsFrom = {};
    //! Not known to be a DLQ, but discovery could not rule that out. On Queen: its messages seem to be failures.
    bool isRoleUncertain = false;
    qint64 notPending = 0; //!< messages in flight or delayed, where \c pending leaves them out
    qint64 delayed = 0; //!< messages that no consumer gets yet, where the broker counts them
    //! How long a message that fails every delivery takes to reach the DLQ, by the queue's settings.
    std::optional<qint64> timeToDlqMs = std::nullopt;
    bool isTemporary = false; //!< it belongs to one client, and goes with it
    QString futureDlq = {}; //!< the error queue that a framework will create at the first failure
    bool isFull = false; //!< at a length limit, so that further dead letters are lost
    bool hasSingleActiveConsumer = false; //!< so the order of its messages matters

    [[nodiscard]] bool isUnexamined() const { return isRoleUncertain && !pending && !isDeadLetterQueue(); }
    [[nodiscard]] bool isDeadLetterQueue() const { return marked || errorQueue || !sources.isEmpty(); }
};

//! What a queue is used for, on brokers with Capabilities::deadLetterQueues.
enum class QueueRole : std::uint8_t
{
    DeadLetter,
    Live, //!< no queue sends dead letters to it
    Unknown, //!< could not be looked up; guards treat it as Live
};

enum class GroupState : std::uint8_t
{
    Unknown,
    Stable,
    Lagging,
    Dead
};

//! A consumer group on one queue.
struct ConsumerGroup
{
    QString name = {}; //!< the broker's own spelling ("__QUEUE_MODE__" on Queen is consumption without a group)
    QString queue = {};
    std::optional<qint64> members = std::nullopt;
    std::optional<qint64> lag = std::nullopt; //!< messages
    std::optional<qint64> lagMs = std::nullopt; //!< milliseconds
    GroupState state = GroupState::Unknown;
    std::optional<qint64> deadLetters = std::nullopt;
    QString stateName = {}; //!< the broker's own word, such as "PreparingRebalance"; empty if it has none
    QString filter = {}; //!< the condition that a message must meet to reach it; empty: none
    QMap<int, qint64> committed = {}; //!< on a partitioned log: the next offset to read, by partition
    qint64 unreadPartitions = 0; //!< on such a log: those with records but no offset, which lag leaves out
    bool conflates = false; //!< it receives only the newest message of a partition
};

//! How far a consumer group is in one named partition.
struct PartitionLag
{
    QString partition = {};
    qint64 lag = 0; //!< messages
};

//! Where partitions have names, that of a message whose producer names none. It implies no order.
inline constexpr QLatin1StringView unnamedPartition("Default");

//! Where a dead letter lies. Names are as the broker spells them.
struct Address
{
    QString queue = {};
    //! Empty optional: the broker no longer knows (Queen 2.x: the partition was reclaimed).
    std::optional<QString> partition = std::nullopt;
    QString partitionId = {};
    QString group = {};

    bool operator==(const Address &) const = default;
};

//! Where something is sent.
struct Destination
{
    QString queue = {};
    QString partition = {};

    bool operator==(const Destination &) const = default;
};

//! A header or property: ordered, typed, duplicates kept, null is not empty.
struct Header
{
    QString name = {};
    QString type = {};
    std::optional<QByteArray> value = std::nullopt;

    bool operator==(const Header &) const = default;
};

//! How the payload at hand is protected.
enum class Protection : std::uint8_t
{
    Plain, //!< nothing tells that it is protected. Queen 2.x decrypts without a word: there this is not a proof
    DecryptedByBroker, //!< the broker says that it decrypted it, or (2.x) that the queue is an encrypted one
    DecryptedHere, //!< with a key of this program, see DeadLetter::keyName
    Envelope, //!< looks like the broker's envelope of an encrypted payload and nobody could open it (yet)
};

/*! Identity of a dead letter: the full address, never a transaction id alone. Equal keys mean the same row.
    On Queen C++ 0.15 no field is unique; (message id, group, failed at) told the observed rows apart
    (queen-cpp-0.15-observed.md, "GET /api/v1/dlq"). */
struct LetterKey
{
    QString rowId = {};
    QString queue = {};
    QString partitionId = {};
    QString transactionId = {};
    QString group = {};
    EpochMs failedAt = 0;

    bool operator==(const LetterKey &) const = default;
    //! One line of text for files and databases: the members, percent-encoded, joined by '/'.
    [[nodiscard]] QString toString() const;
};
size_t qHash(const LetterKey &key, size_t seed = 0) noexcept;

//! What the broker was doing with a letter when it was read, where it tells.
enum class LetterState : std::uint8_t
{
    NotTold,
    Visible, //!< whoever receives gets it
    InFlight, //!< somebody has received it and neither deleted it nor given it back: moves leave it behind
    Delayed, //!< nobody gets it yet
};

//! The exchange and routing key that a message was published with.
struct OriginRoute
{
    QString exchange = {};
    QString routingKey = {};
    bool operator==(const OriginRoute &) const = default;
};

//! Where a message was addressed before it failed, and who failed it last. Empty members are unknown.
struct MessageOrigin
{
    QString queue = {};
    QString partition = {}; //!< or FIFO group
    QString position = {}; //!< in the partition; a decimal number
    QString group = {};
    std::optional<OriginRoute> route = std::nullopt; //!< only from FailureRules::originOf()
};

//! The user's choice of exchange and routing key. With neither, the broker's client chooses both.
struct RouteChoice
{
    std::optional<QString> exchange = std::nullopt; //!< empty: the default exchange
    std::optional<QString> routingKey = std::nullopt; //!< empty: the original key
    bool operator==(const RouteChoice &) const = default;
};

//! One dead letter: what brokers mix up is kept apart here.
struct DeadLetter
{
    QString rowId = {}; //!< dead-letter row; on Queen C++ 0.15 this is the message's id, repeated in several rows
    QString messageId = {}; //!< empty when not told
    QString transactionId = {};
    Address address = {};
    std::optional<EpochMs> failedAt = std::nullopt;
    //! The failure time that the message itself states (FailureRules). Unlike \c failedAt, it is not part of key().
    std::optional<EpochMs> statedFailedAt = std::nullopt;
    //! Empty where the broker does not know it (Queen 1.x and 2.x send the failure time in its place).
    std::optional<EpochMs> enqueuedAt = std::nullopt;
    //! When the broker drops it. Unknown is not never.
    std::optional<EpochMs> expiresAt = std::nullopt;
    std::optional<int> retries = std::nullopt;
    //! How often the broker will still deliver it before it drops it, as of this read. Empty: unlimited or unknown.
    std::optional<int> deliveriesLeft = std::nullopt;
    //! Messages that nothing tells apart are counted: this is number \c copyNumber of \c copyCount.
    int copyNumber = 1;
    int copyCount = 1;
    int redrives = 0; //!< how often this program has redriven it, where the message carries that count
    //! The queue it failed in, where its dead letters lie in a queue of their own (Address::queue); empty: not told.
    QString sourceQueue = {};
    LetterState state = LetterState::NotTold; //!< of that moment: kept in no file
    //! Its number in the order of its FIFO group or partition, as the broker writes it; empty: not told.
    QString sequence = {};
    QString error = {};
    QString exceptionType = {}; //!< as the message itself states it (FailureRules)
    QString producer = {};
    QString traceId = {};
    //! Told by the list already, because whatever is pushed in the letter's place carries them along.
    std::vector<Header> headers = {};
    //! Fields of the broker's row that this version does not know, and so cannot carry in a republish. Set by
    //! Broker::letters() only; no file keeps them.
    QStringList unknownFields = {};
    //! Exactly the bytes of the answer. Not present: the broker told none.
    Slice payload = {};
    //! The broker stored the dead letter without its body and will not replay it. \c payload is absent unless
    //! Broker::details() recovered it from the original message.
    bool bodyNotKept = false;
    Protection protection = Protection::Plain;
    //! \c protection is DecryptedByBroker only as a precaution: the queue's encryption setting could not be read.
    bool protectionAssumed = false;
    QString keyName = {}; //!< of DecryptedHere: the person's name of the key. Kept nowhere but in exported files

    Handling handling = {}; //!< as of the read; not part of key(), and kept in no plan
    //! The consumer group that the message itself names. Unlike Address::group, it is not part of key().
    QString statedGroup = {};
    QString mapping = {}; //!< of one from the trash: its RepublishRules::trashMapping()

    [[nodiscard]] LetterKey key() const;
    [[nodiscard]] QString name() const; //!< the ID that identifies it to the user
    //! For display, search and alerts.
    [[nodiscard]] std::optional<EpochMs> failureTime() const
    {
        return failedAt && !hasCopiedTimestamp() ? failedAt : statedFailedAt;
    }
    //! \c failedAt is the timestamp of the source record. The failure was at that time or later.
    [[nodiscard]] bool hasCopiedTimestamp() const { return failedAt && failedAt == enqueuedAt && isLogRecord(); }
    //! Where it is sent when nobody names another place: where it came from.
    [[nodiscard]] Destination home() const;
    [[nodiscard]] MessageOrigin origin() const;
    [[nodiscard]] const QString &failedGroup() const { return address.group.isEmpty() ? statedGroup : address.group; }
    //! It is from a partitioned log, also if it was imported. Its messageId is then "<partition>:<offset>".
    [[nodiscard]] bool isLogRecord() const;
};

//! The group of a command-line tool, which processes nothing.
[[nodiscard]] inline bool isConsoleConsumer(const QString &group)
{
    return group.startsWith(QLatin1StringView("console-consumer-"));
}
//! \a group consumes the log that \a letter is in, and has committed an offset beyond it.
[[nodiscard]] bool hasPassed(const ConsumerGroup &group, const DeadLetter &letter);

class LetterEntry;

//! Whether a message is wanted. It runs on workers, possibly on several at once, and may wait for a decoder.
using LetterPredicate = std::function<bool(const LetterEntry &)>;

//! Which dead letters are wanted. Empty optional: all.
struct LetterQuery
{
    std::optional<QString> queue = std::nullopt;
    std::optional<QString> group = std::nullopt;
    //! The person was told what reading does to this queue (Error "reading-moves-letters" of letters()) and wants it.
    bool whateverItDoes = false;
    ReadRange range = {};
    //! If set, the caller wants only this dead letter. Where it is a valid row ID, a reader may leave out the others.
    QString onlyRow = {};
    bool acceptsProvisional = false; //!< see LetterPage::isProvisional
    //! If set, a reader that would hold the whole queue in memory may leave out the messages that fail it.
    std::shared_ptr<const LetterPredicate> prefilter = nullptr;
    //! About how many messages the caller will read, if it knows. A reader then sizes its requests for the least load
    //! on the broker, instead of for an early first page.
    qint64 expected = 0;
    QByteArray after = {}; //!< a LogPosition::token(); a log leaves out what that read has covered

    bool operator==(const LetterQuery &) const = default;
    //! Brokers ignore filters they do not know: each row is compared again here before anyone acts on it.
    [[nodiscard]] bool matches(const DeadLetter &letter) const;
};

//! Where reading goes on. A value of the broker's; others only hand it back.
struct LetterCursor
{
    qint64 offset = 0;
    //! Keys of the last rows already delivered: the next page must overlap with them, or rows have left and we step
    //! back.
    std::vector<LetterKey> tail = {};
    //! No more rows than this in the next page; 0: as many as usual. For a list of which a part cannot be read.
    qint64 rows = 0;
    //! The broker's own mark of the place, where it gives one.
    QString token = {};
};

struct LetterPage
{
    std::vector<DeadLetter> letters = {};
    //! Rows that the broker sent and that cannot be read, under keys of their own that stay the same when they are sent
    //! again. As long as there is one, a letter that is not found in the list may still be there.
    std::vector<LetterKey> unreadable = {};
    //! Places in the list, from 1, for which the broker has an error instead of a row; these are among \c unreadable
    //! too.
    std::vector<qint64> holes = {};
    //! Empty: the end was reached.
    std::optional<LetterCursor> next = std::nullopt;
    //! Matching letters in all, only when the broker really counts them.
    std::optional<qint64> total = std::nullopt;
    //! About how many lie there that this reading could not see: hidden by another consumer, delayed, or behind one of
    //! their FIFO group. Set with the last page.
    std::optional<qint64> unseen = std::nullopt;
    ReadReport report = {}; //!< set with the last page
    //! Instead of \c letters, after LetterReader::nextPacked(). None is repeated in a later page.
    std::shared_ptr<std::vector<LetterEntry>> packed = nullptr;
    //! For display during a read whose row IDs are final only at its end. The list itself follows, from its start.
    bool isProvisional = false;
    qint64 filteredOut = 0; //!< messages that LetterQuery::prefilter has rejected since the previous page

    //! As far as this page goes, a letter that is not in it is not there.
    [[nodiscard]] bool tellsAll() const { return unreadable.empty() && unseen.value_or(0) == 0; }
};

//! One message to push. \c payload and \c headers go into the request unchanged.
struct PushItem
{
    Destination to = {};
    QString transactionId = {};
    QByteArray payload = {};
    std::vector<Header> headers = {}; //!< in this order; none where HeaderRules::carried is false
    QString traceId = {}; //!< of the original; sent where the copy rules keep Trait::TraceId
    bool isRestore = false; //!< it goes into a DLQ, its own or a parking one, so its failure history stays
    QString redrivenFrom = {}; //!< the dead letter: "<queue>@<message ID>"
    MessageOrigin origin = {};
    RouteChoice route = {};
    //! The caller counts it as one request and expects no order among its pushes, so it need not wait for a batch.
    bool isIndependent = false;
    //! After a stop request, a push that still waits in the client fails with withdrawnError().
    std::stop_token withdrawal = {};
};

enum class PushStatus : std::uint8_t
{
    Queued, //!< stored
    Duplicate, //!< a message with this transaction id was there already; nothing was done
    Buffered, //!< accepted, but not stored: it may never be. Not a success
};

struct PushReceipt
{
    PushStatus status = PushStatus::Queued;
    QString transactionId = {};
    QString messageId = {};
    Destination to = {};
    bool wasOvertaken = false; //!< despite CopyRules::keepsOrder: it had to be sent again, after a later one
};

enum class RemoveStatus : std::uint8_t
{
    Removed,
    Gone, //!< it was not there any more
};

struct RemoveReceipt
{
    RemoveStatus status = RemoveStatus::Removed;
    //! Rows that went, where the broker counts them.
    std::optional<qint64> rows = std::nullopt;
};

struct PurgeReceipt
{
    //! Dead letters that went, where the broker counts them. None is no failure.
    std::optional<qint64> rows = std::nullopt;
};

enum class ReplayStatus : std::uint8_t
{
    Moved, //!< back in its queue, and the dead letter is removed
    CopiedNotRemoved, //!< back in its queue, but the dead letter is still listed: it exists twice
    Duplicate, //!< the queue already holds this replay; nothing was done, the dead letter is still there
    Gone, //!< already replayed or removed by someone
    Buffered, //!< taken by the broker's buffer, not stored yet
};

struct ReplayReceipt
{
    ReplayStatus status = ReplayStatus::Moved;
    QString newTransactionId = {};
    QString newMessageId = {};
    Destination to = {};
    //! The broker said that it removed the dead letter's row. Queen 1.4 does so even when the copy is only Buffered:
    //! then nothing may be left of it but the buffer.
    bool rowRemoved = false;
};

//! Depth of one queue's (and group's) dead letters at one moment.
struct DepthReading
{
    QString queue = {};
    //! Empty: the whole queue.
    QString group = {};
    //! Empty optional: unknown at this moment. A gap, never a zero.
    std::optional<qint64> depth = std::nullopt;
    //! When the oldest of them failed, where the broker tells it. Queen does not: what it calls oldest is of the live
    //! messages (queen-http.md 6.1), and its list of dead letters begins with the newest.
    std::optional<EpochMs> oldest = std::nullopt;
    bool isCurrent = false; //!< counted for this poll, so Capabilities::depthLagSeconds does not apply
};

} // namespace dlo
