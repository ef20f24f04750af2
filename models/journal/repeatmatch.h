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

//! In milliseconds. The clocks of the broker and this computer are assumed to differ by less.
inline constexpr EpochMs clockTolerance = 120'000;

[[nodiscard]] const QString &destinationOf(const JournalEntry &sent);
//! Allows for clockTolerance. True if \a failedAt is 0, which means unknown.
[[nodiscard]] bool failedAfter(EpochMs failedAt, EpochMs sentAt);

} // namespace repeatmatch

} // namespace dlo
