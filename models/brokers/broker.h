// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/abilities.h"
#include "brokers/brokerclock.h"
#include "brokers/capabilities.h"
#include "brokers/endpointoptions.h"
#include "brokers/failures/failurerules.h"
#include "brokers/lease.h"
#include "brokers/letterreader.h"
#include "brokers/readreport.h"
#include "brokers/values.h"
#include "base/core/httpmessage.h"
#include "base/core/result.h"

#include <QCoroTask>
#include <QObject>

#include <chrono>
#include <functional>
#include <optional>

namespace dlo {

class ActionPreview;
class BlockageProbe;
class DeliveryStore;
class DepthArchive;
class DepthReader;
class FailureFinder;
class ProcessedSampler;
class ProgressReader;
class QueueDecoders;
class QueueExpectations;
class QueuePoller;
class RequestThrottle;
class RescueLog;
class SchemaRegistry;
class SourceHistory;

/*! One connection to one message broker. tests/contract checks this contract for every broker, and
    docs/development/extending.md says how to add one.

    Thread: the GUI thread; nothing here blocks. What a broker cannot do is data (Capabilities), never a call that fails
   with "unsupported". Errors say with Error::mayHaveHappened whether a change may have been made. No call is repeated
   inside unless repeating cannot do harm.

    Lifetime: close() (also called by the destructor of each implementation, first thing) makes every waiting call
   return Cancelled at once. */
class Broker : public QObject
{
    Q_OBJECT
public:
    using QObject::QObject;

    //! Finds out what is at the other end and what this credential may do. Call it first; call it again after a
    //! failure: it forgets what later answers taught.
    virtual QCoro::Task<Result<BrokerInfo>> probe() = 0;
    //! What the last successful probe() found, corrected by what later answers taught (a 403, a missing route).
    [[nodiscard]] virtual const BrokerInfo &info() const = 0;
    //! Known after probe() if the broker reports its time.
    [[nodiscard]] const BrokerClock &clock() const { return m_clock; }
    void observeClock(const ClockSample &sample) { m_clock.observe(sample); }

    //! Set by makeBroker() from the endpoint's options.
    [[nodiscard]] const FailureRules &failureRules() const { return m_failureRules; }
    void setFailureRules(FailureRules rules) { m_failureRules = std::move(rules); }
    //! With Capabilities::deadLetterQueues: queues(), role() and depth() treat these queues as DLQs.
    [[nodiscard]] const DeadLetterMarks &deadLetterMarks() const { return m_deadLetterMarks; }
    void setDeadLetterMarks(DeadLetterMarks marks) { m_deadLetterMarks = std::move(marks); }
    //! queuesOption. queues() includes these even if it cannot list them. Set by makeBroker(); may change later.
    [[nodiscard]] const QStringList &addedQueues() const { return m_addedQueues; }
    void setAddedQueues(QStringList queues) { m_addedQueues = std::move(queues); }
    //! liveQueuesOption. Set by makeBroker(); may change later.
    [[nodiscard]] const QStringList &liveQueues() const { return m_liveQueues; }
    void setLiveQueues(QStringList queues) { m_liveQueues = std::move(queues); }
    //! retryTimesOption. Set by makeBroker(); may change later.
    [[nodiscard]] const RetryTimes &retryTimes() const { return m_retryTimes; }
    void setRetryTimes(RetryTimes times) { m_retryTimes = std::move(times); }
    //! May be null, and may be set after probe(). Set by makeBroker() from the endpoint.
    [[nodiscard]] const std::shared_ptr<RescueLog> &rescueLog() const { return m_rescueLog; }
    void setRescueLog(std::shared_ptr<RescueLog> log) { m_rescueLog = std::move(log); }
    //! Null: delivery counts are remembered only for this connection.
    [[nodiscard]] const std::shared_ptr<DeliveryStore> &deliveryStore() const { return m_deliveryStore; }
    void setDeliveryStore(std::shared_ptr<DeliveryStore> store) { m_deliveryStore = std::move(store); }

    //! May be null. Only carried here, for RepublishRules.
    [[nodiscard]] const std::shared_ptr<QueueDecoders> &decoders() const { return m_decoders; }
    void setDecoders(std::shared_ptr<QueueDecoders> decoders) { m_decoders = std::move(decoders); }
    //! May be null. Only carried here, for MessageDecoder.
    [[nodiscard]] const std::shared_ptr<QueueExpectations> &expectations() const { return m_expectations; }
    void setExpectations(std::shared_ptr<QueueExpectations> expectations) { m_expectations = std::move(expectations); }
    //! Null: depth() reads by itself what it cannot count otherwise.
    [[nodiscard]] std::shared_ptr<DepthReader> depthReader() const { return m_depthReader.lock(); }
    void setDepthReader(std::weak_ptr<DepthReader> reader) { m_depthReader = std::move(reader); }
    //! LetterQuery::whateverItDoes for every read and action of this connection.
    [[nodiscard]] bool acceptsReadRisks() const { return m_acceptsReadRisks; }
    void setAcceptsReadRisks(bool accepts) { m_acceptsReadRisks = accepts; }

    virtual QCoro::Task<Result<std::vector<Queue>>> queues() = 0;
    //! For a caller that is about to read every DLQ: a broker that counts by reading leaves out depths and retention.
    virtual QCoro::Task<Result<std::vector<Queue>>> uncountedQueues() { return queues(); }
    //! Those of \a names that exist, under their canonical names. Prefer it to queues(), which may cost a request for
    //! every queue of the account.
    virtual QCoro::Task<Result<std::vector<Queue>>> queuesNamed(QStringList names);
    //! Like queuesNamed(), but where requests are billed, reuses what was read since a time. \a names are canonical.
    virtual QCoro::Task<Result<std::vector<Queue>>> cachedQueues(QStringList names, EpochMs /*since*/)
    {
        return queuesNamed(std::move(names));
    }
    //! By queue, why its latest lookup failed although queues(), depth() or accepts() went on without it.
    [[nodiscard]] virtual QMap<QString, Error> lookupErrors() const { return {}; }
    virtual QCoro::Task<Result<std::vector<ConsumerGroup>>> groups(); //!< none by default
    //! Of the partitions of \a queue that \a group has read so far. RouteMissing unless partitions have names.
    virtual QCoro::Task<Result<std::vector<PartitionLag>>> partitionLags(QString queue, QString group);
    //! For one check of a redrive. Makes no request. Null: the broker shows nothing of its consumers.
    [[nodiscard]] virtual std::shared_ptr<ProgressReader> progressReader() { return nullptr; }
    //! For one check of a redrive. Makes no request.
    [[nodiscard]] virtual std::shared_ptr<FailureFinder> failureFinder();
    //! Makes no request. Null: no single message can block a consumer, or the broker does not show it.
    [[nodiscard]] virtual std::shared_ptr<BlockageProbe> blockageProbe() { return nullptr; }
    //! Whether \a queue holds dead letters. Always DeadLetter without Capabilities::deadLetterQueues.
    virtual QCoro::Task<Result<QueueRole>> role(QString queue);
    //! The name under which this connection lists \a queue, which may be given by name, id, URL or ARN. Makes no
    //! request and does not check that the queue exists. Rejected if it cannot be a queue of this connection.
    [[nodiscard]] virtual Result<QString> canonicalName(const QString &queue) const;

    //! Starts a pass over the letters that match \a query. Makes no request until LetterReader::next().
    [[nodiscard]] virtual std::shared_ptr<LetterReader> read(LetterQuery query, ReadAhead ahead) = 0;
    //! The letter again with all that can be known of it: true enqueue time, trace, the payload decrypted by the
    //! broker. By default it comes back unchanged, for a broker whose list has everything.
    virtual QCoro::Task<Result<DeadLetter>> details(DeadLetter letter);
    //! The message of \a letter and the later ones of its partition with the same transaction ID, as far as the broker
    //! still stores them. Oldest first. RouteMissing where its log cannot be read.
    virtual QCoro::Task<Result<std::vector<DeadLetter>>> storedWithId(DeadLetter letter);
    //! For each of \a letters, which failed in the reading queue \a queue: the queue that its message was pushed to,
    //! into a partition of the same name. Empty where that is unknown.
    virtual QCoro::Task<Result<QStringList>> sourcesOf(QString queue, std::vector<DeadLetter> letters);

    //! Pushes one message. Not idempotent by itself; a transaction id that was used before gives Duplicate.
    //! Rejected without a request when payloadCheck() names a reason, or headers come that
    //! Capabilities::headers does not allow ("headers-not-carried" and others, see HeaderProblem).
    virtual QCoro::Task<Result<PushReceipt>> push(PushItem item) = 0;
    //! For a dry run: the error that push() would give, without sending, because of the queue \a to. \a bytes: of the
    //! payload and of the names, types and values of the headers. Brokers that make queues as needed have none.
    virtual QCoro::Task<Result<void>> accepts(Destination to, qsizetype bytes);
    //! For one preview: what only this broker knows about the effects of an action. Null: nothing.
    [[nodiscard]] virtual std::shared_ptr<ActionPreview> preview() { return nullptr; }
    //! For one run or one single action. Makes no request.
    [[nodiscard]] virtual std::shared_ptr<Lease> lease() = 0;

    //! With Deduplication::Window: for how long \a queue now remembers transaction ids; 0 for not at all. Empty: not
    //! known, which recovery treats as 0.
    virtual QCoro::Task<std::optional<std::chrono::seconds>> dedupWindow(QString queue);
    //! Whether a setting may keep a message that fails in \a queue from reaching its DLQ, or from staying there.
    virtual QCoro::Task<Result<bool>> mayDropFailures(QString queue);
    //! With ReplayKind::AtomicMove: the transaction id that the broker's own replay gives the copy of \a letter,
    //! by which recovery can look for it. Empty: it cannot be predicted.
    [[nodiscard]] virtual QString replayTransactionId(const LetterKey &letter) const;

    //! What an equal key proves for \a key. By default Capabilities::identity.
    [[nodiscard]] virtual Identity identityOf(const LetterKey &key) const;
    //! Messages that cannot be told apart.
    struct Twins
    {
        QString content = {}; //!< shared by all of them, in every pass
        qint64 count = 1; //!< how many there were when the key was read
    };
    //! Empty where messages are not identified by their content. Makes no request, and works before probe().
    [[nodiscard]] virtual std::optional<Twins> twinsOf(const LetterKey &key) const;

    // Optional abilities; null where the broker has none.
    [[nodiscard]] virtual Replayer *replayer() { return nullptr; }
    [[nodiscard]] virtual Purger *purger() { return nullptr; }
    [[nodiscard]] virtual QueueMover *mover() { return nullptr; }
    [[nodiscard]] virtual PolicyEditor *policyEditor() { return nullptr; }
    [[nodiscard]] virtual QueuePoller *poller() { return nullptr; }
    [[nodiscard]] virtual DepthArchive *depthArchive() { return nullptr; }
    [[nodiscard]] virtual Reopener *reopener() { return nullptr; }
    [[nodiscard]] virtual CopyFinder *copyFinder() { return nullptr; }
    [[nodiscard]] virtual TraceSource *traceSource() { return nullptr; }
    [[nodiscard]] virtual ProcessedSampler *processedSampler() { return nullptr; }
    [[nodiscard]] virtual SourceHistory *sourceHistory() { return nullptr; }
    [[nodiscard]] virtual std::shared_ptr<SchemaRegistry> schemaRegistry() { return nullptr; }
    [[nodiscard]] virtual const CurlExporter *curlExporter() const { return nullptr; }
    [[nodiscard]] virtual RequestThrottle *throttle() { return nullptr; } //!< of its HTTP requests

    //! Depth per queue, and per group where that is cheap.
    virtual QCoro::Task<Result<std::vector<DepthReading>>> depth() = 0;

    //! May this letter be removed or replayed by address? CannotBeAddressed, PartitionReclaimed, ReceivingMovesLetters
    //! or None.
    [[nodiscard]] virtual Permission addressable(const DeadLetter &letter) const = 0;

    //! Why the broker would refuse, spoil or never store this payload, with the byte where it begins.
    struct Refusal
    {
        QString code = {}; //!< "invalid-json", "invalid-utf8", "lone-surrogate", "nul-character", "too-large",
                           //!< "too-deep", "number-overflow"; "empty-payload", "character-not-allowed" (SQS)
        qsizetype offset = -1; //!< from 0, in the outgoing payload; negative: none, or not known
    };
    //! Looks at a payload and tells. A value that needs no broker: any thread, also when the connection has gone.
    using PayloadCheck = std::function<std::optional<Refusal>(QByteArrayView payload)>;
    //! The check for this broker as it is known now. A long payload takes its time: on a worker (poolFor()).
    [[nodiscard]] virtual PayloadCheck payloadCheck() const = 0;

    //! A payload as the broker would store it and hand it out, and in what that differs from what was sent.
    struct Normalised
    {
        QByteArray bytes = {};
        bool keysMoved = false; //!< keys of an object stand in another order
        qsizetype keysDropped = 0; //!< of several equal keys in an object only one stays
        qsizetype numbersChanged = 0; //!< numbers written otherwise, with the same value or not
        QByteArray numberSent = {}; //!< the first of them
        QByteArray numberStored = {};
        qsizetype stringsRewritten = 0; //!< the same characters, written with other escapes
    };
    //! Gives nothing for a payload that the broker refuses or never stores: payloadCheck() says why. A value: any
    //! thread, also when the broker is gone.
    using Normaliser = std::function<std::optional<Normalised>(QByteArrayView payload)>;
    //! Empty: the broker keeps the bytes as they are, or what it makes of them is not known. As of the last probe().
    [[nodiscard]] virtual Normaliser normaliser() const;

    //! Releases what readers and leases still hold, and returns when the broker has it back. Call it before exiting.
    //! Returns what could not be released and no page has reported.
    virtual QCoro::Task<Unreleased> giveBack();
    virtual void close() = 0;

Q_SIGNALS:
    void exchanged(const dlo::HttpExchange &exchange);
    //! info() changed after the probe.
    void infoChanged();

private:
    //! For the defaults of groups() and details().
    [[nodiscard]] virtual bool isClosed() const { return false; }

    BrokerClock m_clock;
    FailureRules m_failureRules;
    DeadLetterMarks m_deadLetterMarks;
    QStringList m_addedQueues;
    QStringList m_liveQueues;
    RetryTimes m_retryTimes;
    bool m_acceptsReadRisks = false;
    std::shared_ptr<RescueLog> m_rescueLog;
    std::shared_ptr<DeliveryStore> m_deliveryStore;
    std::shared_ptr<QueueDecoders> m_decoders;
    std::shared_ptr<QueueExpectations> m_expectations;
    std::weak_ptr<DepthReader> m_depthReader;
};

//! An unknown clock if \a broker is null.
[[nodiscard]] inline BrokerClock clockOf(const Broker *broker)
{
    return broker ? broker->clock() : BrokerClock();
}

[[nodiscard]] inline RequestThrottle *throttleOf(Broker *broker)
{
    return broker ? broker->throttle() : nullptr;
}

} // namespace dlo
