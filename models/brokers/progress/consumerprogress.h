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
