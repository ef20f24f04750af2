// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/kafkatransport.h"
#include "brokers/kafka/recordstamp.h"
#include "brokers/kafka/sharedread.h"

#include <QDeadlineTimer>

#include <deque>
#include <map>

namespace dlo::kafka {

//! The last record that was seen in a partition. If it is still there, so is everything before it.
struct LastSeen
{
    OffsetRange range = {}; //!< from that record on; the other offsets were empty
    Stamp stamp = 0; //!< 0: all were empty
};

/*! Remembers the stamps of fetched records, and notices when a log has lost records that it had, as after an unclean
    election or a power cut. Logs are those of Transport::offsets(). If a topic cannot be read for lack of an ACL, its
    records stay unknown. Made by std::make_shared. GUI thread. */
class LogWitness : public std::enable_shared_from_this<LogWitness>
{
public:
    //! Expires when its topic has lost records, or compaction has removed the evidence that it has not. Any thread.
    using Era = std::weak_ptr<const void>;

    explicit LogWitness(std::shared_ptr<Transport> transport)
        : m_transport(std::move(transport))
    { }

    //! Call it before relying on the rest. It makes a request only if a leader may have changed or restarted,
    //! or if the topic has no ID: then one record shows whether it was deleted and created again.
    QCoro::Task<Result<void>> follow(TopicRef topic, std::vector<OffsetRange> log);
    //! The same for a \a log that may be older than what was fetched since.
    QCoro::Task<Result<void>> confirm(TopicRef topic, std::vector<OffsetRange> log);
    [[nodiscard]] Era era(const TopicRef &topic) { return m_topics[topic.name].era; }
    [[nodiscard]] std::vector<LastSeen> lastSeen(const TopicRef &topic);
    //! The log still has what lastSeen() returned, also in another process.
    QCoro::Task<Result<bool>> stillHas(TopicRef topic, std::vector<OffsetRange> log, std::vector<LastSeen> seen);

    //! \a range was fetched, and has \a records (ascending).
    void note(const TopicRef &topic, const OffsetRange &range, std::vector<StampedOffset> records);
    //! Fetches and notes at most one range for each partition.
    QCoro::Task<Result<void>> read(TopicRef topic, std::vector<OffsetRange> ranges);
    //! Empty: not known. 0: there is no record.
    [[nodiscard]] std::optional<Stamp> known(const TopicRef &topic, int partition, qint64 offset) const;
    //! confirm(), and read() for what is not known of \a wanted. Reads further ahead the more often that happens.
    QCoro::Task<Result<void>> lookUp(TopicRef topic, std::vector<OffsetRange> log,
                                     std::vector<std::pair<int, qint64>> wanted);

private:
    struct Span
    {
        OffsetRange range;
        std::vector<StampedOffset> records;
    };
    struct Topic
    {
        QString id;
        std::shared_ptr<int> era = std::make_shared<int>();
        std::map<int, LastSeen> lastSeen;
        std::optional<LastSeen> landmark; //!< without an ID: a record that was read before all unconfirmed ones
        std::map<int, std::deque<Span>> spans; //!< by partition, newest first
        qint64 readAhead = 1; //!< offsets
        int interruptions = 0; //!< Transport::interruptions() at the last check
        QDeadlineTimer trustedUntil;
        SharedRead checking;

        void forget();
    };
    QCoro::Task<Result<void>> check(TopicRef topic, std::vector<OffsetRange> log);
    QCoro::Task<Result<bool>> hasLandmark(TopicRef topic, std::vector<OffsetRange> log);
    QCoro::Task<Result<bool>> fetchAgain(TopicRef topic, std::vector<OffsetRange> log, std::vector<LastSeen> seen);

    std::shared_ptr<Transport> m_transport;
    std::map<QString, Topic> m_topics; //!< by name; never erased, so references stay valid
};

} // namespace dlo::kafka
