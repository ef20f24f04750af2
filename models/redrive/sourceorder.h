// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/redrivelanes.h"
#include "redrive/preflight/preflightreport.h"

#include <QSet>
#include <map>
#include <set>
#include <tuple>
#include <limits>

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

//! In ascending order of severity.
enum class Overtaking : std::uint8_t
{
    No,
    Unchecked, //!< another group's message stays, and the broker gives no positions to compare
    AfterRedrive, //!< one of the two has failed again, and so has lost its original position
    Yes
};
[[nodiscard]] Effect warningFor(Overtaking found); //!< not for No

//! Finds out whether a message is sent while an older one of its queue, partition or FIFO group stays in the DLQ.
class OvertakeCheck
{
public:
    explicit OvertakeCheck(RedriveLanes::Order order = RedriveLanes::Order::OfPlan)
        : m_order(order)
    { }

    //! In the order of the broker's list, unless \a row gives the place in it.
    void add(const DeadLetter &letter, bool isSent, std::optional<RedriveLanes::Row> row = std::nullopt);
    [[nodiscard]] Overtaking isOvertaken() const;
    //! No further message can change the answer.
    [[nodiscard]] bool isFinal() const { return m_isOvertaken == Overtaking::Yes; }

private:
    struct Lane
    {
        std::optional<SourcePosition> oldestLeft;
        std::optional<SourcePosition> newestSent;
        // Timestamps, where positions can be misleading:
        EpochMs earliestLeft = std::numeric_limits<EpochMs>::max();
        EpochMs latestSent = 0;
    };

    //! Every group gets a copy, so a message stays behind only if none of its dead letters is sent.
    struct AllGroups
    {
        QSet<QString> names;
        bool hasPositions = true;
        std::set<std::pair<qint64, QString>> sent, left; //!< by offset, or else by time and ID
    };

    std::map<RedriveLanes::Partition, AllGroups> m_partitions;
    RedriveLanes::Order m_order;
    RedriveLanes::Row m_rows = 0;
    //! By partition, source and group, then by the number of redrives.
    std::map<std::tuple<RedriveLanes::Partition, QString, QString>, std::map<int, Lane>> m_lanes;
    Overtaking m_isOvertaken = Overtaking::No;
};

} // namespace dlo
