// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/queen/queengeneration.h"
#include "brokers/values.h"
#include "base/core/result.h"

namespace dlo::queen {

/*! A queue's deliveries and acknowledgements, over all groups and partitions. Queen reports neither a cursor's attempts
    nor its last progress, so these are its only record of a blockage's past. Times are by the broker's clock. Pure. */
struct DeliveryHistory
{
    //! The counters are written once a minute, so a bucket can include the minute before it.
    struct Bucket
    {
        EpochMs at = 0;
        qint64 delivered = 0;
        qint64 completed = 0; //!< without those that were acknowledged in a transaction
        qint64 rejected = 0; //!< to be retried or dead-lettered
        EpochMs maxAgeMs = 0; //!< of the delivered messages
        EpochMs meanAgeMs = 0;
    };
    enum class Outcome : std::uint8_t
    {
        Expired, //!< the delivery was never acknowledged
        NotCompleted, //!< weaker evidence: it was rejected or expired, or other traffic hides its outcome
    };
    struct Repeats
    {
        EpochMs since = 0;
        EpochMs longestPauseMs = 0;
    };

    EpochMs bucketMs = 60'000;
    std::vector<Bucket> buckets = {}; //!< oldest first

    //! Reads GET /api/v1/analytics/queue-ops for one queue.
    [[nodiscard]] static Result<DeliveryHistory> read(const QByteArray &body, Generation generation);

    //! The unbroken series, up to \a now, of deliveries with \a outcome of a message from \a createdAt or earlier.
    [[nodiscard]] std::optional<Repeats> repeats(Outcome outcome, EpochMs createdAt, EpochMs leaseMs,
                                                 EpochMs now) const;
    [[nodiscard]] Bucket totalAfter(EpochMs time) const; //!< only the counts
};

} // namespace dlo::queen
