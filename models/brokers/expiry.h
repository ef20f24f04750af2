// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <optional>
#include <span>

namespace dlo {

/*! Will the broker drop \a letter as soon as it has moved it? A move keeps the time at which a message was first stored
   (DeadLetter::enqueuedAt), and the queue it goes to drops what is older than its retention (brokers-http.md 1.5).

    The letter goes to \a destination or, without one, to the queue it came from; both by name, among \a queues. Empty:
   not known, because of the letter, the queue or its retention something is not told. \a now: milliseconds since the
   epoch. Pure; any thread. */
[[nodiscard]] std::optional<bool> expiresOnArrival(const DeadLetter &letter, std::span<const Queue> queues,
                                                   const std::optional<QString> &destination, EpochMs now);

//! What expiresOnArrival() says of many.
struct ExpiryCount
{
    qint64 letters = 0; //!< in all
    qint64 expiring = 0;
    qint64 unknown = 0; //!< of these it cannot be told

    bool operator==(const ExpiryCount &) const = default;
};

//! The same for all of \a letters, looking each queue up once. Pure; any thread.
[[nodiscard]] ExpiryCount countExpiring(std::span<const DeadLetter> letters, std::span<const Queue> queues,
                                        const std::optional<QString> &destination, EpochMs now);

} // namespace dlo
