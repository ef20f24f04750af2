// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/redrivelanes.h"

#include "base/core/job.h"
#include "redrive/originalplaces.h"
#include "redrive/selection.h"
#include "redrive/sourceorder.h"
#include "messages/list/manyletters.h"

#include <QHash>

#include <deque>
#include <map>
#include <utility>
#include <algorithm>
#include <tuple>
#include <atomic>
#include <limits>
#include <ranges>
#include <span>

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

//! Returns the rows with their keys.
template <typename KeyOf>
auto sortRows(std::span<RedriveLanes::Row> rows, const KeyOf &keyOf)
{
    std::vector<std::pair<decltype(keyOf(0U)), RedriveLanes::Row>> placed;
    placed.reserve(rows.size());
    for (const auto row : rows | std::views::reverse) // most lists begin with the newest
        placed.emplace_back(keyOf(row), row);
    if (!std::ranges::is_sorted(placed))
        std::ranges::sort(placed);
    std::ranges::copy(placed | std::views::values, rows.begin());
    return placed;
}

constexpr qint64 noNumber = -1;

//! A number that sorts as \a sequence does, by length and then by text.
qint64 sequenceNumber(const QString &sequence)
{
    if (sequence.isEmpty() || sequence.size() >= std::numeric_limits<qint64>::digits10)
        return noNumber;
    qint64 number = 1; // keeps leading zeros
    for (const QChar digit : sequence) {
        if (digit < u'0' || digit > u'9')
            return noNumber;
        number = (number * 10) + (digit.unicode() - u'0');
    }
    return number;
}

//! A SourcePosition begins with the sequence, so the other columns are needed only where that does not decide.
void putOldestFirst(std::span<RedriveLanes::Row> rows, const PlannedLetters &letters, RedriveLanes::Order order,
                    const std::vector<qint64> &numbers)
{
    const auto positionOf = [&](RedriveLanes::Row row) {
        return letters.visit(row, [&](const auto &stored) { return sourcePositionOf(stored, row, order); });
    };
    const auto numberOf = [&numbers](RedriveLanes::Row row) { return numbers[row]; };
    if (std::ranges::contains(rows, noNumber, numberOf)) {
        sortRows(rows, positionOf);
        return;
    }
    const auto placed = sortRows(rows, numberOf);
    for (size_t from = 0, to = 0; from < rows.size(); from = to) {
        while (to < rows.size() && placed[to].first == placed[from].first)
            ++to;
        if (to - from > 1)
            sortRows(rows.subspan(from, to - from), positionOf);
    }
}

/*! Each filtered group of Queen has a partition of the same name, with its own offsets. Only the message IDs, which
    sort by time, compare across them. \a rows are in the order of their offsets. */
void mergeByMessageId(std::vector<RedriveLanes::Row> &rows, const PlannedLetters &letters)
{
    const QString &first = letters.columns(rows.front()).partitionId;
    if (std::ranges::all_of(rows, [&](auto row) { return letters.columns(row).partitionId == first; }))
        return;
    std::map<QString, std::deque<std::pair<QString, RedriveLanes::Row>>> parts;
    for (const auto row : rows)
        parts[letters.columns(row).partitionId].emplace_back(letters[row].messageId, row);
    for (auto &row : rows) {
        const auto oldest = std::ranges::min_element(parts, {}, [](const auto &part) { return part.second.front(); });
        row = oldest->second.front().second;
        oldest->second.pop_front();
        if (oldest->second.empty())
            parts.erase(oldest);
    }
}

//! The copies of those partitions all go to the one of the source.
RedriveLanes::Partition laneKeyOf(const PlannedLetters::Columns &at)
{
    const bool isNamed = at.hasSequence && !at.group.isEmpty() && !at.partition.isEmpty();
    return isNamed ? RedriveLanes::Partition{at.queue, u'/' + at.partition} : RedriveLanes::partitionOf(at);
}

} // namespace

RedriveLanes::Partition RedriveLanes::partitionOf(const PlannedLetters::Columns &at)
{
    if (at.isLogRecord && !at.partition.isEmpty())
        return {at.originQueue(), at.partition};
    const bool byName = at.partitionId.isEmpty() || (at.hasSequence && at.group.isEmpty()); // a FIFO group has no id
    return {at.queue, byName ? at.partition : at.partitionId};
}

RedriveLanes::Partition RedriveLanes::partitionOf(const DeadLetter &letter)
{
    return partitionOf(PlannedLetters::Columns::of(letter));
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

void RedriveLanes::fill(const PlannedLetters &letters, bool apart, Order order)
{
    m_laneOf.resize(letters.size());
    m_placeOf.resize(letters.size());
    QHash<Partition, std::uint32_t> lanes;
    m_repeated = Selection(letters).repeated();
    for (Row row = 0; row < letters.size(); ++row) {
        if (std::ranges::binary_search(m_repeated, row))
            continue;
        auto &lane = lanes[apart ? laneKeyOf(letters.columns(row)) : Partition()];
        if (lane == 0) {
            m_lanes.emplace_back();
            lane = std::uint32_t(m_lanes.size()); // one more than its place
        }
        m_laneOf[row] = lane - 1;
        m_lanes[lane - 1].rows.push_back(row);
        ++m_left;
    }
    if (order != Order::OfQueue && (m_keepOrder || order != Order::OfPlan)) {
        std::vector<qint64> numbers(letters.size()); // read in the order of the rows, as they lie in memory
        for (Row row = 0; row < letters.size(); ++row)
            numbers[row] = sequenceNumber(letters.sequence(row));
        std::atomic_size_t next = 0;
        const auto sortLanes = [&] {
            for (size_t lane = next++; lane < m_lanes.size(); lane = next++) {
                putOldestFirst(m_lanes[lane].rows, letters, order, numbers);
                if (order == Order::OfPlan)
                    mergeByMessageId(m_lanes[lane].rows, letters);
            }
        };
        // Unlike blockingMap(), this wait runs the task itself if the pool is full.
        const auto helper = onWorker(letters.size() > fewLetters ? QThreadPool::globalInstance() : nullptr, sortLanes);
        sortLanes();
        helper.wait();
    }
    for (std::uint32_t lane = 0; lane < m_lanes.size(); ++lane) {
        for (std::uint32_t place = 0; const Row row : m_lanes[lane].rows)
            m_placeOf[row] = place++;
        offer(lane);
    }
}

void RedriveLanes::offer(std::uint32_t lane)
{
    Lane &offered = m_lanes[lane];
    if (offered.stopped || offered.next >= offered.rows.size() || std::exchange(offered.isOffered, true))
        return;
    const Row row = offered.rows[offered.next];
    const std::uint64_t turn = m_depth > 0 ? std::uint64_t(offered.next) << std::numeric_limits<Row>::digits : 0;
    m_ready.emplace(lane == m_firstLane ? 0 : turn + (m_isLastRowFirst ? ~row : row + 1), lane);
}

void RedriveLanes::offerAll()
{
    m_ready = {};
    for (std::uint32_t lane = 0; lane < m_lanes.size(); ++lane) {
        m_lanes[lane].isOffered = false;
        if (m_lanes[lane].inProgress == 0)
            offer(lane);
    }
}

void RedriveLanes::restorePlaces(const PlannedLetters &letters, const OriginalPlaces &places, Order order)
{
    if (!m_keepOrder || places.isEmpty())
        return;
    QSet<std::uint32_t> affected;
    for (Row row = 0; row < letters.size(); ++row) {
        if (places.contains(letters.key(row)) && !std::ranges::binary_search(m_repeated, row))
            affected.insert(m_laneOf[row]);
    }
    for (const std::uint32_t lane : std::as_const(affected)) {
        std::vector<Row> &rows = m_lanes[lane].rows;
        rows = inOriginalOrder(rows, letters, places, order);
        for (std::uint32_t place = 0; const Row row : rows)
            m_placeOf[row] = place++;
    }
    offerAll();
}

std::vector<RedriveLanes::Row> RedriveLanes::choices() const
{
    constexpr std::size_t most = 2000; // more than the tries of the longest wait
    std::vector<Row> rows;
    for (const Lane &lane : m_lanes) {
        if (lane.stopped || lane.inProgress > 0)
            continue;
        const std::size_t end = std::min(lane.rows.size(), lane.next + (m_keepOrder ? 1 : most));
        for (std::size_t at = lane.next; at < end && rows.size() < most; ++at)
            rows.push_back(lane.rows[at]);
    }
    return rows;
}

void RedriveLanes::beginWith(Row choice)
{
    Lane &lane = m_lanes[m_laneOf[choice]];
    const auto first = lane.rows.begin() + std::ptrdiff_t(lane.next);
    const auto chosen = std::find(first, lane.rows.end(), choice);
    std::rotate(first, chosen, std::next(chosen));
    m_firstLane = m_laneOf[choice];
    offerAll();
    m_firstLane.reset();
}

std::optional<RedriveLanes::Row> RedriveLanes::peek()
{
    if (!hasNext())
        return std::nullopt;
    const Lane &lane = m_lanes[m_ready.top().second];
    return lane.rows[lane.next];
}

void RedriveLanes::interleave()
{
    m_isLastRowFirst
        = std::ranges::any_of(m_lanes, [](const Lane &lane) { return lane.rows.front() > lane.rows.back(); });
    offerAll();
}

void RedriveLanes::enablePipelining(bool startsAlone)
{
    m_isPipelined = true;
    const auto interrupted = startsAlone ? std::make_shared<bool>(true) : nullptr;
    for (Lane &lane : m_lanes)
        lane.isInterrupted = interrupted;
}

bool RedriveLanes::hasNext()
{
    for (; !m_ready.empty(); m_ready.pop()) {
        Lane &lane = m_lanes[m_ready.top().second];
        if (!lane.stopped && !lane.waitsFor && !(lane.inProgress > 0 && lane.isInterrupted && *lane.isInterrupted))
            return true;
        lane.isOffered = false;
    }
    return false;
}

RedriveLanes::Row RedriveLanes::next()
{
    [[maybe_unused]] const bool hasOne = hasNext();
    Q_ASSERT(hasOne);
    const std::uint32_t index = m_ready.top().second;
    m_ready.pop();
    Lane &lane = m_lanes[index];
    lane.isOffered = false;
    const Row row = lane.rows[lane.next++];
    --m_left;
    m_notSent.erase({index, m_placeOf[row]});
    if (m_overtaken.contains(row))
        noteSentLate(row);
    // After an interruption, one message goes alone to see whether the cause has passed.
    const bool wasInterrupted = lane.isInterrupted && *lane.isInterrupted;
    if (lane.inProgress++ == 0 && m_isPipelined)
        lane.isInterrupted = std::make_shared<bool>(false);
    if (!m_keepOrder || (m_isPipelined && !wasInterrupted && lane.inProgress != m_depth))
        offer(index);
    return row;
}

void RedriveLanes::ended(Row row)
{
    if (const int left = --m_lanes[m_laneOf[row]].inProgress; left == 0 || left == m_depth - 1)
        offer(m_laneOf[row]);
}

void RedriveLanes::waitFor(Row row)
{
    if (m_isPipelined)
        m_lanes[m_laneOf[row]].waitsFor = row;
}

void RedriveLanes::requeue(Row row)
{
    Lane &lane = m_lanes[m_laneOf[row]];
    if (lane.waitsFor == row)
        lane.waitsFor.reset();
    std::size_t at = --lane.next;
    for (; at + 1 < lane.rows.size() && m_placeOf[lane.rows[at + 1]] < m_placeOf[row]; ++at)
        lane.rows[at] = lane.rows[at + 1];
    lane.rows[at] = row;
    ++m_left;
    if (lane.inProgress == 0)
        offer(m_laneOf[row]);
}

void RedriveLanes::noteNotSent(Row row)
{
    if (m_placeOf[row] < m_lanes[m_laneOf[row]].sentUpTo)
        m_overtaken.try_emplace(row);
    else
        m_notSent.emplace(std::pair(m_laneOf[row], m_placeOf[row]), row);
}

void RedriveLanes::notePossiblySent(Row row, const std::function<bool(Row)> &lostTogether)
{
    const auto end = m_notSent.lower_bound({m_laneOf[row], m_placeOf[row]});
    for (auto older = m_notSent.lower_bound({m_laneOf[row], 0}); older != end; ++older) {
        if (!m_isPipelined || !lostTogether(older->second))
            m_overtaken.try_emplace(older->second);
    }
    noteNotSent(row);
}

void RedriveLanes::noteArrivedInTurn(Row row)
{
    if (!m_overtaken[row])
        m_overtaken.erase(row);
}

void RedriveLanes::noteSent(Row row)
{
    const std::pair position(m_laneOf[row], m_placeOf[row]);
    m_notSent.erase(position);
    m_lanes[position.first].sentUpTo = std::max(m_lanes[position.first].sentUpTo, position.second);
    for (auto older = m_notSent.lower_bound({position.first, 0}); older != m_notSent.end() && older->first < position;
         older = m_notSent.erase(older))
        m_overtaken.try_emplace(older->second);
}

std::vector<RedriveLanes::Row> RedriveLanes::stop(Row row)
{
    Lane &lane = m_lanes[m_laneOf[row]];
    if (std::exchange(lane.stopped, true))
        return {};
    std::vector<Row> rest(lane.rows.begin() + std::ptrdiff_t(lane.next), lane.rows.end());
    m_left -= rest.size();
    return rest;
}

} // namespace dlo
