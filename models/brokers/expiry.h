// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QHash>

#include <optional>
#include <span>

namespace dlo {

struct ExpiryCount
{
    qint64 letters = 0; //!< in all
    qint64 expiring = 0;
    qint64 unknown = 0; //!< their time, their queue or its retention is not told

    bool operator==(const ExpiryCount &) const = default;
};

/*! Counts the messages that the broker will drop as soon as it has moved them. A move keeps the time at which a message
    was first stored (DeadLetter::enqueuedAt), and the queue it goes to drops what is older than its retention. */
class ExpiryCounter
{
public:
    //! Messages go to \a destination or, without one, to the queue they came from; both by name, among \a queues.
    ExpiryCounter(std::span<const Queue> queues, std::optional<QString> destination);

    void add(const DeadLetter &letter, EpochMs now);
    [[nodiscard]] ExpiryCount count() const { return m_count; }

private:
    QHash<QString, std::optional<qint64>> m_retentions; //!< in seconds
    std::optional<QString> m_destination;
    ExpiryCount m_count;
};

} // namespace dlo
