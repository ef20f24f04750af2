// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/handledmarks.h"
#include "brokers/kafka/logwitness.h"
#include "brokers/kafka/topicmarks.h"

namespace dlo::kafka {

//! The connection option that names the topic of the shared ledger. Empty or missing: the local ledger.
inline constexpr QLatin1StringView ledgerTopicOption("ledgerTopic");

struct RecordRef
{
    TopicRef topic = {};
    int partition = 0;
    qint64 offset = 0;
    Stamp stamp = 0;
};

/*! Which records of one cluster are redriven or discarded. If the ledger cannot be read, a call fails: a record is
    never taken for open without a lookup. Calls may overlap. GUI thread. */
class Ledger : public std::enable_shared_from_this<Ledger>
{
public:
    Ledger() = default;
    Q_DISABLE_COPY_MOVE(Ledger)
    virtual ~Ledger() = default;

    /*! The marks of \a topic, with every change made before this call. Reads only what is new. \a log is
        Transport::offsets() of that topic, after LogWitness::follow(); local marks below it are pruned. Marks of lost
       records whose offsets it has used again are left out. */
    virtual QCoro::Task<Result<TopicMarks>> marks(TopicRef topic, std::vector<OffsetRange> log) = 0;
    //! HandledState::Open without a mark. Does not ask whether the log still has the record.
    virtual QCoro::Task<Result<Handling>> markOf(RecordRef record) = 0;
    //! False: it is handled, or the log no longer has it. Call it before acting on the record.
    virtual QCoro::Task<Result<bool>> isOpen(RecordRef record) = 0;
    /*! Returns once the mark is durable. Adds who and when; any state but Redriven is Discarded. False: the record was
        handled already, or is to be discarded and no longer exists. */
    virtual QCoro::Task<Result<bool>> mark(RecordRef record, Handling handling) = 0;
    //! As Reopener::reopen(). \a key is the record's key in the journal.
    virtual QCoro::Task<Result<bool>> reopen(RecordRef record, LetterKey key) = 0;
    //! Later calls return Cancelled.
    virtual void close() = 0;
};

//! Makes no request. \a local is BrokerEndpoint::marks, \a sharedTopic the value of ledgerTopicOption. Topic IDs,
//! first offsets and the shared topic's settings are cached for \a maxAge.
[[nodiscard]] std::shared_ptr<Ledger> makeLedger(std::shared_ptr<Transport> transport,
                                                 std::shared_ptr<LogWitness> witness,
                                                 std::shared_ptr<HandledMarks> local, const QString &sharedTopic,
                                                 std::chrono::milliseconds maxAge = std::chrono::seconds(2));

} // namespace dlo::kafka
