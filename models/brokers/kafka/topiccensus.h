// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/logwitness.h"
#include "brokers/kafka/topicmarks.h"

#include <QDataStream>
#include <QDeadlineTimer>

#include <span>

namespace dlo::kafka {

//! Of one partition: ascending, not empty and not overlapping.
using OffsetRanges = QList<OffsetRange>;

[[nodiscard]] qint64 offsetCount(std::span<const OffsetRange> ranges);
[[nodiscard]] OffsetRanges handledRanges(const OffsetRange &range, const TopicMarks &marks);

/*! Which offsets of a topic hold no record, as far as fetches have shown: transaction markers, aborted records and
    compaction gaps. A value that is cheap to copy; any thread. */
class TopicCensus
{
public:
    //! Starts over in a new era. Forgets what retention removed.
    void follow(const LogWitness::Era &era, const std::vector<OffsetRange> &log);
    //! \a range was fetched, and has \a records (ascending).
    void note(const OffsetRange &range, std::span<const StampedOffset> records);
    //! Records that were seen may have been compacted since. Gaps stay gaps.
    void doubt();

    //! The offsets of \a range that are neither handled nor known to be gaps.
    [[nodiscard]] OffsetRanges candidates(const OffsetRange &range, const TopicMarks &marks) const;
    [[nodiscard]] OffsetRanges unscanned(const OffsetRanges &ranges) const;
    [[nodiscard]] bool hasGaps() const;

    void save(QDataStream &stream) const;
    //! Takes what save() has written, for each partition of which nothing is known yet. Call follow() afterwards.
    void restore(QDataStream &stream);

    // For the depth poll.
    QDeadlineTimer trustedUntil; //!< of a compacted topic
    QDeadlineTimer deniedUntil;
    std::optional<qint64> requestedEnds; //!< the sum of the end offsets that the DepthReader knows of
    QDeadlineTimer awaitedUntil; //!< for its read
    QHash<int, std::pair<qint64, EpochMs>> firstOpen; //!< offset and timestamp, by partition

private:
    struct Partition
    {
        OffsetRanges scanned = {};
        OffsetRanges gaps = {};
    };

    LogWitness::Era m_era;
    QHash<int, Partition> m_partitions;
};

} // namespace dlo::kafka
