// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/redriveplan.h"

#include <cstdint>
#include <queue>
#include <vector>
#include <map>

namespace dlo {

class OriginalPlaces;

//! The order of sending: that of the plan or, to preserve order, oldest first in each partition.
//! Rows are indexes into RedrivePlan::letters. Construct it on a worker; the other calls are cheap.
class RedriveLanes
{
public:
    using Row = std::uint32_t;
    using Partition = std::pair<QString, QString>;
    //! What came from one partition or FIFO group is in one lane wherever it goes.
    [[nodiscard]] static Partition partitionOf(const DeadLetter &letter);
    [[nodiscard]] static Partition partitionOf(const PlannedLetters::Columns &at);

    enum class Order : std::uint8_t
    {
        OfPlan,
        ByReceipt, //!< Capabilities::removesByReceipt: oldest first, as they are handed out
        OfLog, //!< Capabilities::numbersPartitions: by offset, so that records of one key are not reversed
        OfQueue, //!< Capabilities::listsInQueueOrder: as in the plan, since a producer's timestamps say nothing of it
    };
    [[nodiscard]] static Order orderOf(const Capabilities &can);

    RedriveLanes() = default;
    //! An import has the order of the broker that it came from instead of \a order.
    explicit RedriveLanes(const RedrivePlan &plan, Order order = Order::OfPlan);

    //! Before next(): gives the lanes side by side, so that the rows follow the list and its place in memory. Each lane
    //! keeps its order.
    void interleave();
    //! Before next(): puts each copy that has failed again where its original was.
    void restorePlaces(const PlannedLetters &letters, const OriginalPlaces &places, Order order);
    //! With no row in progress: rows that can go next without breaking the order. Not all, if there are very many.
    [[nodiscard]] std::vector<Row> choices() const;
    void beginWith(Row choice); //!< next() gives it first
    //! Letters that are in the plan a second time, in order: they are left out.
    [[nodiscard]] const std::vector<Row> &repeated() const { return m_repeated; }
    //! True when next() has one.
    [[nodiscard]] bool hasNext();
    //! Letters that next() has not given and that are not stopped.
    [[nodiscard]] std::size_t left() const { return m_left; }
    [[nodiscard]] std::optional<Row> peek(); //!< what next() would give
    //! Gives the first that may go now.
    Row next();
    //! A row from next() has come to its end, so that the one behind it may go.
    void ended(Row row);
    //! From now on, a lane gives its rows without waiting for the earlier ones to end, until it is interrupted.
    //! With \a startsAlone, the first row of each lane must end first.
    void enablePipelining(bool startsAlone);
    //! With pipelining, where only one row of each lane is sent at a time: the lanes take turns, and each has at most
    //! \a depth rows in progress.
    void takeTurns(int depth) { m_depth = depth; }
    [[nodiscard]] bool isPipelined() const { return m_isPipelined; }
    //! Action::isLaneInterrupted for a row that next() has just given. Null without pipelining.
    [[nodiscard]] std::shared_ptr<bool> interruptionOf(Row row) const { return m_lanes[m_laneOf[row]].isInterrupted; }
    //! next() gives \a row again, before the later rows of its lane. Does not replace ended().
    void requeue(Row row);
    //! \a row cannot be sent yet. With pipelining, its lane gives no more rows until it is requeued.
    void waitFor(Row row);

    void noteNotSent(Row row);
    void noteSent(Row row);
    //! It may have overtaken the earlier rows that were not sent, except those that were \a lostTogether with it.
    void notePossiblySent(Row row, const std::function<bool(Row)> &lostTogether);
    void noteSentLate(Row row) { m_overtaken[row] = true; }
    //! An attempt of unknown outcome proved successful.
    void noteArrivedInTurn(Row row);
    //! Messages that were not sent, or may not have been, when a later one of their lane was.
    [[nodiscard]] qsizetype overtaken() const { return std::ssize(m_overtaken); }
    //! Gives the rest of the row's partition, which will not be given by next().
    std::vector<Row> stop(Row row);
    [[nodiscard]] bool isStopped(Row row) const { return m_lanes[m_laneOf[row]].stopped; }

private:
    struct Lane
    {
        std::vector<Row> rows = {};
        std::size_t next = 0;
        bool stopped = false;
        bool isOffered = false;
        int inProgress = 0;
        std::uint32_t sentUpTo = 0; //!< the place of the latest row that was sent
        std::shared_ptr<bool> isInterrupted = nullptr;
        std::optional<Row> waitsFor = std::nullopt;
    };
    using Head = std::pair<std::uint64_t, std::uint32_t>; //!< its priority and its lane
    void fill(const PlannedLetters &letters, bool apart, Order order);
    void offer(std::uint32_t lane);
    void offerAll();

    std::optional<std::uint32_t> m_firstLane;
    bool m_keepOrder = false;
    bool m_isPipelined = false;
    int m_depth = 0; //!< 0: no limit
    bool m_isLastRowFirst = false; //!< among the heads of the lanes
    std::vector<Lane> m_lanes;
    std::vector<std::uint32_t> m_laneOf; //!< by row
    std::vector<std::uint32_t> m_placeOf; //!< in its lane, by row
    std::priority_queue<Head, std::vector<Head>, std::greater<>> m_ready;
    std::vector<Row> m_repeated;
    std::size_t m_left = 0;
    std::map<std::pair<std::uint32_t, std::uint32_t>, Row> m_notSent; //!< by lane and place
    std::map<Row, bool> m_overtaken; //!< true once it was sent after that
};

} // namespace dlo
