// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <cstdint>

namespace dlo {

struct JournalEntry;

//! How a dead letter was matched with a journal entry.
enum class MatchedBy : std::uint8_t
{
    Key, //!< the action was on this dead letter
    TransactionId,
    MessageId,
    Content //!< there was no usable ID, and the payload is the same
};

//! When a dead letter can be the repeat failure of a sent message.
namespace repeatmatch {

//! In milliseconds. The clocks of a broker's servers and consumers are assumed to differ by less.
inline constexpr EpochMs clockTolerance = 120'000;

[[nodiscard]] const QString &destinationOf(const JournalEntry &sent);
//! Both by the broker's clock. Allows for clockTolerance. True if \a failedAt is 0, which means unknown.
[[nodiscard]] bool failedAfter(EpochMs failedAt, EpochMs sentAt);
//! For the history, which has no connection: the recorded failure of \a sent gives a time by the broker's clock.
[[nodiscard]] bool mayBeFailureOf(const JournalEntry &sent, EpochMs failedAt);

//! Whether a dead letter is certain to be older than \a time, by the broker's clock. Failure times may lack
//! milliseconds.
[[nodiscard]] inline bool failedBefore(std::optional<EpochMs> failedAt, EpochMs time)
{
    constexpr EpochMs resolution = 1000;
    return failedAt && *failedAt + resolution <= time;
}

} // namespace repeatmatch

} // namespace dlo
