// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/kafkavalues.h"
#include "base/core/result.h"

#include <QCoroTask>

#include <QHash>
#include <memory>

namespace dlo::kafka {

//! One step of a RangeFetch.
struct Fetched
{
    std::vector<Record> records = {}; //!< in offset order within each partition
    bool atEnd = false;
    //! Parts of the ranges that retention removed before they could be read. Set with the last step.
    std::vector<OffsetRange> expired = {};
    //! Parts of the ranges that an open transaction keeps unreadable. Set with the last step.
    std::vector<OffsetRange> unstable = {};
};

//! Reads committed records in fixed ranges, without a consumer group. Destroying it stops the fetch. GUI thread.
class RangeFetch : public std::enable_shared_from_this<RangeFetch>
{
public:
    RangeFetch() = default;
    Q_DISABLE_COPY_MOVE(RangeFetch)
    virtual ~RangeFetch() = default;

    //! One call at a time. After an error, calling it again resumes without gaps or repeats.
    virtual QCoro::Task<Result<Fetched>> next(qsizetype maxRecords, qsizetype maxBytes) = 0;
};

/*! A Kafka cluster. Calls may overlap, and each ends within a timeout. Offsets that are asked for together share
   requests. Nothing here joins a group, commits an offset or creates a topic. GUI thread; the work happens on others.
 */
class Transport : public std::enable_shared_from_this<Transport>
{
public:
    Transport() = default;
    Q_DISABLE_COPY_MOVE(Transport)
    virtual ~Transport() = default;

    //! Calls that reach another cluster fail with "kafka-other-cluster". By default, the first one seen is expected.
    virtual void expectCluster(const QString & /*clusterId*/) { }
    //! After the cluster has rejected a secret, no connection is opened with it until this is called.
    virtual void retryLogin() { }
    //! Grows whenever a leader may have restarted or changed, which is how a log can lose records.
    [[nodiscard]] virtual int interruptions() const = 0;
    //! Signs in, and checks that an advertised listener can be reached.
    virtual QCoro::Task<Result<ClusterInfo>> cluster() = 0;
    //! All topics that the user may describe. TopicRef::id may be left empty; describe() has it.
    virtual QCoro::Task<Result<std::vector<TopicInfo>>> topics() = 0;
    //! One entry for each name, in order. A missing topic has the error NotFound, a denied one Forbidden.
    virtual QCoro::Task<Result<std::vector<TopicInfo>>> describe(QStringList topics) = 0;
    //! RouteMissing if the broker has no DescribeConfigs.
    virtual QCoro::Task<Result<TopicConfig>> config(QString topic) = 0;
    //! For each partition in order: its first offset and its last stable offset.
    virtual QCoro::Task<Result<std::vector<OffsetRange>>> offsets(QString topic) = 0;
    //! For each partition in order: its high watermark, which is past the last stable offset during a transaction.
    virtual QCoro::Task<Result<std::vector<qint64>>> highWatermarks(QString topic) = 0;
    //! For each partition in order: the first offset whose timestamp is \a time or later, or -1 if there is none.
    virtual QCoro::Task<Result<std::vector<qint64>>> offsetsAt(QString topic, EpochMs time) = 0;
    //! RouteMissing if the broker cannot list groups.
    virtual QCoro::Task<Result<std::vector<GroupInfo>>> groups() = 0;
    //! The same, but a group whose state is as in \a knownStates may be GroupInfo::isSkipped, which saves requests.
    virtual QCoro::Task<Result<std::vector<GroupInfo>>> changedGroups(const QHash<QString, QString> & /*knownStates*/)
    {
        return groups();
    }

    //! At most one range for each partition. Makes no request until RangeFetch::next(). Several may run at once.
    //! A range that goes past the high watermark ends with errors::truncated, after the records that exist.
    [[nodiscard]] virtual std::shared_ptr<RangeFetch> fetch(QString topic, std::vector<OffsetRange> ranges) = 0;
    //! All records of a few short ranges. Overlapping calls may share their requests.
    virtual QCoro::Task<Result<std::vector<Record>>> fetchFew(QString topic, std::vector<OffsetRange> ranges);
    //! Idempotent, with acks=all. Returns after the delivery report. Error::mayHaveHappened: possibly persisted.
    //! The records of a refused batch are sent again singly, so later ones can overtake them. See ProduceOrder.
    //! A timeout, or another cluster, fails all pending records together.
    virtual QCoro::Task<Result<Produced>> produce(QString topic, Record record) = 0;

    //! Pending calls return Cancelled at once, and so do later ones.
    virtual void close() = 0;
};

} // namespace dlo::kafka
