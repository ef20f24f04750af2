// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "verification/copyindex.h"

#include <QMap>

#include <limits>

namespace dlo {

//! What a check needs to know about the copies that one redrive sent to one queue.
struct DestinationCopies
{
    QString queue = {};
    qsizetype count = 0;
    QSet<QString> origins = {}; //!< the DLQs that they came from
    EpochMs firstSentAt = std::numeric_limits<EpochMs>::max();
    EpochMs lastSentAt = 0;
    EpochMs oldestFailureAt = std::numeric_limits<EpochMs>::max(); //!< of the originals, by the broker's clock
    EpochMs newestFailureAt = 0;
    bool hasIds = true;
    QMap<int, qint64> lastOffsets = {}; //!< on a log, by partition
    bool hasOffsets = true; //!< every copy has one

    // From the originals:
    QSet<QString> groups = {}; //!< that failed them; has an empty name if an original names none
    QSet<QString> partitions = {}; //!< that the copies went to, where partitions have names
    bool hasChangedPartition = false; //!< or queue
    bool failedHere = false; //!< an original came from this queue
    bool wasMovedByPolicy = false; //!< the broker dead-lettered an original, not its consumer
    bool dropsSecondFailure = false; //!< the consumer's framework does not dead-letter a copy again
    bool hasTransient = false; //!< a RabbitMQ restart loses a copy, also as a dead letter
    int retries = 0; //!< the most that an original had

    //! \a completedAt: when the journal last wrote its entry.
    void add(const CopyIndex::Copy &copy, EpochMs completedAt);
    //! \a partition: that its copy went to; empty: the original one.
    void addOriginal(const DeadLetter &original, const QString &partition);
};

} // namespace dlo
