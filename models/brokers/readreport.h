// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/error.h"

#include <algorithm>
#include <QStringList>
#include <memory>

namespace dlo {

class LogPosition;

//! Why a read missed messages (LetterPage::unseen).
enum class UnseenReason : std::uint8_t
{
    Hidden, //!< in flight elsewhere, delayed, or behind another message of their FIFO group
    NotDelivered, //!< the broker counts them but did not deliver them; its count may be stale
    InFlightLimit, //!< the broker allows no more messages in flight
    LostResponse, //!< the response to a receive was lost, and its messages are still hidden
    VisibilityExpired, //!< messages already read were delivered again instead of the rest
    HeldByOthers, //!< delivered to another client, which has not acknowledged them
    HeldByRun, //!< held by a redrive or deletion of this program
    SizeLimit, //!< a snapshot may not take more memory
    TimeLimit, //!< holding messages any longer would risk the broker's consumer timeout
    DeliveryLimit, //!< reading on would risk messages that are near their delivery limit
    OpenTransaction, //!< written in or after a transaction that has not ended
};

//! Messages that this program received and could not make visible again.
struct Unreleased
{
    qint64 count = 0;
    Error error = {};
    std::chrono::seconds hiddenFor{0}; //!< at most, from the time of the report

    void add(const Unreleased &other)
    {
        if (count == 0)
            error = other.error;
        count += other.count;
        hiddenFor = std::max(hiddenFor, other.hiddenFor);
    }
};

//! Messages at or near the broker's delivery limit.
struct RenewalReport
{
    qint64 renewed = 0; //!< replaced with a fresh copy at the tail of the queue
    qint64 dropped = 0; //!< given back on their last delivery, so probably no longer in the queue
    qint64 saved = 0; //!< entries left in the RescueLog
    std::optional<Error> error = std::nullopt; //!< of the first one that could not be saved or renewed
};

//! What the user must be told about a read that receives messages.
struct ReadReport
{
    UnseenReason unseenReason = UnseenReason::Hidden;
    bool areUnseenBehindGroups = false; //!< all are in the FIFO groups of messages that were read, or arrived meanwhile
    Unreleased unreleased = {};
    RenewalReport renewals = {};
    qint64 expired = 0; //!< at most so many were removed by retention during the read; not LetterPage::unseen
    //! The transaction IDs of the unreadable rows. Empty unless every one of them was identified.
    QStringList unreadableIds = {};
    bool hasProducerTimes = false; //!< the records' timestamps may have been copied from their sources
    qint64 moved = 0; //!< left the queue during the read, perhaps by its own redrive policy
    //! Of one log. With LetterQuery::expected, every page has it.
    std::shared_ptr<const LogPosition> position = nullptr;
};

//! The code of a refusal to read that ends once RescueLog::mayRenew().
inline constexpr QLatin1StringView renewalNotAllowed("reading-without-renewal-read-only");

//! A refusal to read. LetterQuery::whateverItDoes overrides it, unless Error::deliveriesLeft is set.
[[nodiscard]] inline bool isReadRisk(const Error &error)
{
    return error.kind == ErrorKind::Rejected
        && (error.code == ErrorCode::ReadingMovesLetters
            || error.code.brokerCode().startsWith(QLatin1StringView("reading-")));
}

} // namespace dlo
