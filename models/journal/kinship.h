// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <cstdint>

namespace dlo {

struct JournalEntry;

//! By what a letter and a sending are known to belong together.
enum class MatchedBy : std::uint8_t
{
    Key, //!< the action was on this very letter
    TransactionId, //!< under which it was sent
    MessageId, //!< which the broker told for it
    Content //!< no id could tell; the bytes are the same, and no other sending's nor letter's are
};

//! When a sending and a dead letter can belong together.
namespace kinship {

//! Milliseconds: clocks of a broker and of this computer differ by less.
inline constexpr EpochMs clockTolerance = 120'000;

//! The queue that \a sending went to.
[[nodiscard]] const QString &queueOf(const JournalEntry &sending);
//! Did a letter fail after \a sentAt, by clocks that may differ? \a failedAt 0: not told, which is taken for yes.
[[nodiscard]] bool failedAfter(EpochMs failedAt, EpochMs sentAt);

} // namespace kinship

} // namespace dlo
