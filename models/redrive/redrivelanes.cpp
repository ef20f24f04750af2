// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/redrivelanes.h"

#include "letters/serialindex.h"
#include "redrive/sourceorder.h"

#include <QHash>

#include <utility>
#include <algorithm>
#include <tuple>

namespace dlo {

namespace {

//! An imported message may be from any broker, so its own fields say what its order depends on.
RedriveLanes::Order orderOfImported(const DeadLetter &letter)
{
    using enum RedriveLanes::Order;
    const Address &at = letter.address;
    if (letter.isLogRecord())
        return OfLog;
    if (!at.partitionId.isEmpty() || !at.group.isEmpty())
        return OfPlan;
    return !letter.sequence.isEmpty() || letter.messageId == letter.rowId ? ByReceipt : OfQueue;
}

void putOldestFirst(std::vector<RedriveLanes::Row> &rows, const FrozenLetters &letters, RedriveLanes::Order order)
{
    std::vector<std::pair<SourcePosition, RedriveLanes::Row>> placed;
    placed.reserve(rows.size());
    for (const auto row : rows)
        placed.emplace_back(sourcePositionOf(letters[row], row, order), row);
    std::ranges::sort(placed);
    std::ranges::transform(placed, rows.begin(), [](const auto &each) { return each.second; });
}

} // namespace

RedriveLanes::Partition RedriveLanes::partitionOf(const DeadLetter &letter)
{
    const Address &at = letter.address;
    if (letter.isLogRecord() && !letter.origin().partition.isEmpty())
        return {letter.origin().queue, letter.origin().partition};
    const bool byName
        = at.partitionId.isEmpty() || (!letter.sequence.isEmpty() && at.group.isEmpty()); // a FIFO group has no id
    return {at.queue, byName ? at.partition.value_or(QString()) : at.partitionId};
}

RedriveLanes::Order RedriveLanes::orderOf(const Capabilities &can)
{
    if (can.listsInQueueOrder)
        return Order::OfQueue;
    if (can.numbersPartitions)
        return Order::OfLog;
    return can.removesByReceipt ? Order::ByReceipt : Order::OfPlan;
}

RedriveLanes::RedriveLanes(const RedrivePlan &plan, Order order)
{
    if (plan.action == RedriveAction::Push && !plan.letters.empty())
        order = orderOfImported(plan.letters.front());
    const bool apart = plan.pace.keepOrder || plan.pace.stopPartition;
    const int variant = (plan.pace.keepOrder ? 1 : 0) | (apart ? 2 : 0) | (int(order) << 2);
    *this = plan.letters.derived(variant, [&] {
        RedriveLanes lanes;
        lanes.m_keepOrder = plan.pace.keepOrder;
        lanes.fill(plan.letters, apart, order);
        return lanes;
    });
}

void RedriveLanes::fill(const FrozenLetters &letters, bool apart, Order order)
{
    m_laneOf.resize(letters.size());
    QHash<Partition, std::uint32_t> lanes;
    SerialIndex met;
    for (Row row = 0; row < letters.size(); ++row) {
        const DeadLetter letter = letters[row];
        const LetterKey key = letter.key();
        const quint32 hash = LetterBlock::hashOf(key);
        if (met.find(hash, [&](quint64 earlier) { return letters.key(earlier) == key; })) {
            m_repeated.push_back(row);
            continue;
        }
        met.insert(hash, row);
        auto &lane = lanes[apart ? partitionOf(letter) : Partition()];
        if (lane == 0) {
            m_lanes.emplace_back();
            lane = std::uint32_t(m_lanes.size()); // one more than its place
        }
        m_laneOf[row] = lane - 1;
        m_lanes[lane - 1].rows.push_back(row);
        ++m_left;
    }
    for (std::uint32_t lane = 0; lane < m_lanes.size(); ++lane) {
        if (order != Order::OfQueue && (m_keepOrder || order != Order::OfPlan))
            putOldestFirst(m_lanes[lane].rows, letters, order);
        offer(lane);
    }
}

void RedriveLanes::offer(std::uint32_t lane)
{
    const Lane &offered = m_lanes[lane];
    if (!offered.stopped && offered.next < offered.rows.size())
        m_ready.emplace(offered.rows[offered.next], lane);
}

RedriveLanes::Row RedriveLanes::next()
{
    const auto [row, lane] = m_ready.top();
    m_ready.pop();
    ++m_lanes[lane].next;
    --m_left;
    if (!m_keepOrder)
        offer(lane);
    dropStopped();
    return row;
}

void RedriveLanes::dropStopped()
{
    while (!m_ready.empty() && m_lanes[m_ready.top().second].stopped)
        m_ready.pop();
}

void RedriveLanes::ended(Row row)
{
    if (m_keepOrder)
        offer(m_laneOf[row]);
}

std::vector<RedriveLanes::Row> RedriveLanes::stop(Row row)
{
    Lane &lane = m_lanes[m_laneOf[row]];
    if (std::exchange(lane.stopped, true))
        return {};
    std::vector<Row> rest(lane.rows.begin() + std::ptrdiff_t(lane.next), lane.rows.end());
    m_left -= rest.size();
    dropStopped();
    return rest;
}

} // namespace dlo
