// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"

namespace dlo {

class Journal;

//! How many dead letters have reached a DLQ since a time, or why that is unknown.
struct ArrivalCount
{
    static constexpr qint64 maxMessages = 1'000'000;
    static constexpr qint64 maxAuditedMessages = 1000;

    enum class Gap : std::uint8_t
    {
        None,
        ReadingDelivers,
        NoFailureTime,
        Cleared, //!< DlqChange::Kind::Cleared
        TooMany,
        Unreadable,
    };

    std::optional<qint64> count = std::nullopt; //!< set exactly if there is no gap
    Gap gap = Gap::None;
    std::optional<Error> error = std::nullopt;
};

/*! Counts the messages that failed at or after \a since and are in the DLQ, marked as handled, or in the journal under
    \a brokerKey. The result has only the DLQs among \a queues. \a journal may be null. */
QCoro::Task<QMap<QString, ArrivalCount>> countArrivals(Broker *broker, std::vector<Queue> queues, EpochMs since,
                                                       Journal *journal, QString brokerKey);

} // namespace dlo
