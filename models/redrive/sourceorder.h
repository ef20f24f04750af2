// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/redrivelanes.h"

#include <QHash>

#include <tuple>

// The order that messages had in their source. Any thread.
namespace dlo {

//! Comparable within one partition: the older message has the lower one.
using SourcePosition
    = std::tuple<qsizetype, QString, std::optional<EpochMs>, QString, std::optional<EpochMs>, QString, QString, qint64>;

//! \a row: its place in the broker's list.
[[nodiscard]] SourcePosition sourcePositionOf(const DeadLetter &of, RedriveLanes::Row row, RedriveLanes::Order order);
[[nodiscard]] SourcePosition sourcePositionOf(const LetterEntry &of, RedriveLanes::Row row, RedriveLanes::Order order);

//! The count that the message carries, or else 1 if it has the transaction ID of a republished or replayed copy.
[[nodiscard]] int knownRedrives(const DeadLetter &letter);

//! Finds records whose source offsets do not give their order, as after their topic was recreated.
class OffsetReuseCheck
{
public:
    //! In the order of the offsets. True if \a letter contradicts the previous record of its partition.
    [[nodiscard]] bool add(const DeadLetter &letter, QByteArrayView payload);

private:
    struct Record
    {
        QString offset;
        size_t payload = 0; //!< a hash
        std::optional<EpochMs> producedAt;
    };
    QHash<std::pair<RedriveLanes::Partition, QString>, Record> m_last; //!< by partition and group
};

//! A hash of what the consumer's order depends on: a record's key, a FIFO group or a named partition. Empty: nothing.
[[nodiscard]] std::optional<size_t> orderKeyOf(const DeadLetter &letter);

} // namespace dlo
