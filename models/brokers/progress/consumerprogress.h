// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <tuple>

namespace dlo {

//! How far the consumers of one queue are with the copies that a redrive sent there.
struct ConsumerProgress
{
    //! From best to worst.
    enum class Status : std::uint8_t
    {
        Passed,
        InFlight, //!< also while the counts are too old to show the copies, and during a grace period
        InRetryQueue,
        Backlog,
        NoConsumer,
        //! The copies are no longer waiting, but were not all consumed: they failed, expired, were purged or skipped.
        NotConsumed,
        MayBeLost, //!< they were consumed, but the broker may have accepted a failure without filing it
        NoConsumptionCounts, //!< the broker reports a depth, but not what was consumed
        NoCounts,
        NoGroup,
    };

    Status status = Status::Passed;
    QString queue = {}; //!< the destination, or with InRetryQueue that queue
    QString group = {};
    std::optional<qint64> ahead = std::nullopt; //!< messages to consume, up to and including the last copy
    std::optional<EpochMs> until = std::nullopt; //!< when this status is expected to end; a canary waits for that
    bool isEstimated = false; //!< with Passed: it rests on an assumption, such as the longest processing time

    //! Keeps the worse of the two.
    void combine(const ConsumerProgress &other)
    {
        const bool isEitherEstimated = isEstimated || other.isEstimated;
        if (std::tie(other.status, other.ahead, other.until) > std::tie(status, ahead, until))
            *this = other;
        isEstimated = isEitherEstimated;
    }
};

//! A quick look at the consumers of one queue, for a paced run. It is no evidence that a redrive has held.
struct ConsumerBacklog
{
    //! Passed if they can be followed. Otherwise NoConsumer, or why they are invisible.
    ConsumerProgress::Status status = ConsumerProgress::Status::Passed;
    qint64 messages = 0; //!< waiting, being processed or in a retry queue; in the partitions of the copies
    std::optional<qint64> consumed = std::nullopt; //!< rises as they are processed; empty if there is only a depth
    EpochMs lagMs = 0; //!< \c messages is usually no older
    EpochMs retryTimeMs = 0; //!< how long a failing message takes to reach the DLQ, by the queue's settings

    [[nodiscard]] bool isVisible() const
    {
        return status == ConsumerProgress::Status::Passed || status == ConsumerProgress::Status::NoConsumer;
    }
};

//! Failures of copies that a broker may have accepted without filing a dead letter.
struct UnfiledFailures
{
    qint64 atMost = 0;
    bool isBrokerFull = false; //!< it has left out failures meanwhile, of whichever queue
    bool isEstimated = false; //!< some failed deliveries were taken for the consumers' usual retries
    std::optional<EpochMs> knownAt = std::nullopt; //!< the evidence is not there before this time
};

//! Why a run pauses at UnfiledFailures. The broker's descriptor explains it.
[[nodiscard]] inline Error notFiledError(const QString &queue)
{
    return {.kind = ErrorKind::Conflict, .code = QStringLiteral("failures-not-filed"), .serverText = queue};
}

//! What to expect of copies that are not sent yet, if their consumers are healthy.
struct ProgressForecast
{
    ConsumerProgress outcome = {}; //!< other than Passed: why that would not be seen
    EpochMs durationMs = 0; //!< the longest time until Passed, apart from a backlog
    //! For the outcome or the duration: a translated clause that follows "because", and sentences. Empty: the usual
    //! text of the outcome.
    QString reason = {};
    QString advice = {};
    //! A translated sentence with what an estimate would assume, such as the retry time. Empty: nothing.
    QString assumption = {};
};

} // namespace dlo
