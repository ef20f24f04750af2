// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/redrivelanes.h"

#include <map>
#include <tuple>

// The order that messages had in their source. Any thread.
namespace dlo {

//! Comparable within one partition: the older message has the lower one.
using SourcePosition
    = std::tuple<qsizetype, QString, std::optional<EpochMs>, QString, std::optional<EpochMs>, QString, QString, qint64>;

//! \a row: its place in the broker's list.
[[nodiscard]] SourcePosition sourcePositionOf(const DeadLetter &letter, RedriveLanes::Row row,
                                              RedriveLanes::Order order);

//! Finds out whether a message is sent while an older one of its queue, partition or FIFO group stays in the DLQ.
class OvertakeCheck
{
public:
    explicit OvertakeCheck(RedriveLanes::Order order = RedriveLanes::Order::OfPlan)
        : m_order(order)
    { }

    //! In the order of the broker's list, unless \a row gives the place in it.
    void add(const DeadLetter &letter, bool isSent, std::optional<RedriveLanes::Row> row = std::nullopt);
    [[nodiscard]] bool isOvertaken() const { return m_isOvertaken; }

private:
    struct Lane
    {
        std::optional<SourcePosition> oldestLeft;
        std::optional<SourcePosition> newestSent;
    };

    RedriveLanes::Order m_order;
    RedriveLanes::Row m_rows = 0;
    std::map<std::tuple<RedriveLanes::Partition, QString, QString>, Lane> m_lanes; //!< also by source and group
    bool m_isOvertaken = false;
};

} // namespace dlo
