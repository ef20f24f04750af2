// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queengroupprogress.h"

#include <algorithm>

namespace dlo::queen {

namespace {

constexpr EpochMs ageRounding = 1000;
constexpr EpochMs replicationDelay = 2000; //!< a follower of a cluster may not have the copies yet

std::optional<qint64> storedIn(const GroupSample &sample, const QString &partition)
{
    const auto found = sample.stored.constFind(partition);
    return found == sample.stored.cend() ? std::nullopt : std::optional(*found);
}

QJsonValue countToJson(std::optional<qint64> count)
{
    return count ? QJsonValue(*count) : QJsonValue();
}

std::optional<qint64> countFromJson(const QJsonValue &value)
{
    return value.isDouble() ? std::optional(value.toInteger()) : std::nullopt;
}

} // namespace

QJsonArray GroupProgress::baselineOf(const QSet<QString> &partitions, const GroupSample &sample)
{
    QJsonArray rows;
    for (const QString &name : partitions) {
        const Cursor cursor = sample.cursors.value(name);
        const bool isNew = !sample.cursors.contains(name) && !sample.stored.contains(name);
        if (cursor.consumed)
            rows.append(
                QJsonArray{name, *cursor.consumed, cursor.end(), countToJson(isNew ? 0 : storedIn(sample, name))});
    }
    return rows;
}

GroupProgress::GroupProgress(GroupCopies copies, const QJsonArray &baseline, const QJsonArray &state)
    : m_copies(std::move(copies))
{
    for (const auto &[name, count] : std::as_const(m_copies.counts).asKeyValueRange())
        m_partitions[name].copies = count;
    for (const auto &value : baseline) {
        const QJsonArray row = value.toArray();
        if (const auto found = m_partitions.find(row.at(0).toString()); found != m_partitions.end())
            found->before = Counts{row.at(1).toInteger(), row.at(2).toInteger(), countFromJson(row.at(3))};
    }
    for (const auto &value : state) {
        const QJsonArray row = value.toArray();
        if (const auto found = m_partitions.find(row.at(0).toString()); found != m_partitions.end()) {
            found->stage = Stage(std::clamp(row.at(1).toInt(), int(Stage::Waiting), int(Stage::Missed)));
            found->target = countFromJson(row.at(2));
        }
    }
}

QJsonArray GroupProgress::toJson() const
{
    QJsonArray rows;
    for (const auto &[name, partition] : m_partitions.asKeyValueRange())
        rows.append(QJsonArray{name, int(partition.stage), countToJson(partition.target)});
    return rows;
}

void GroupProgress::update(const GroupSample &sample, EpochMs now)
{
    using enum ConsumerProgress::Status;
    for (const auto &[name, partition] : m_partitions.asKeyValueRange()) {
        const Cursor cursor = sample.cursors.value(name);
        partition.latest = {cursor.consumed.value_or(0), cursor.end(), storedIn(sample, name)};
        // Later messages cannot make up for a miss, but the copies can: they were spooled, or a seek was undone.
        if (partition.stage == Stage::Missed && partition.isExact() && partition.before->stored > 0
            && partition.latest.stored == *partition.before->stored + partition.copies)
            partition.stage = Stage::Waiting;
        if (partition.stage != Stage::Waiting)
            continue;
        if (!cursor.consumed)
            partition.waiting = {.status = NoConsumptionCounts};
        else if (!sample.cursors.contains(name) && partition.latest.stored != 0) // not read yet
            partition.waiting = {.status = Backlog, .ahead = partition.copies};
        else
            updatePartition(partition, cursor, now);
    }
}

void GroupProgress::updatePartition(Partition &partition, const Cursor &cursor, EpochMs now) const
{
    using enum ConsumerProgress::Status;
    if (const qint64 ahead = countAhead(partition, cursor, now); ahead > 0) {
        partition.waiting
            = {.status = cursor.isLeased && ahead <= partition.copies ? InFlight : Backlog, .ahead = ahead};
        return;
    }
    const Counts &latest = partition.latest;
    const auto &before = partition.before;
    const bool isShort
        = latest.consumed < partition.leastConsumed() || (!before && latest.end < partition.target.value_or(0));
    if (isShort && now < m_copies.lastSentAt + replicationDelay) {
        partition.waiting = {.status = InFlight, .until = m_copies.lastSentAt + replicationDelay};
    } else if (isShort && cursor.isLeased && cursor.lag == 0) { // they expired after their delivery
        partition.waiting = {.status = InFlight};
    } else if (isShort || wasSkipped(partition)) {
        partition.stage = Stage::Missed;
    } else {
        // Without a complete baseline, the only proof is a counter that covers the whole partition.
        const bool hasBaseline = before && (before->stored || !latest.stored);
        partition.stage = hasBaseline || latest.stored == latest.end ? Stage::Consumed : Stage::Estimated;
        const bool storesOlderMessage = before && latest.stored > latest.end - before->consumed;
        partition.mayHaveExpired = !storesOlderMessage;
    }
}

//! The most messages that can be waiting, up to and including the last copy. Keeps the target up to date.
qint64 GroupProgress::countAhead(Partition &partition, const Cursor &cursor, EpochMs now) const
{
    const bool hasAge = cursor.ageMs > 0;
    const EpochMs oldestWaitingAt = now - cursor.ageMs;
    if (cursor.lag == 0 || (hasAge && oldestWaitingAt - ageRounding > m_copies.lastSentAt))
        return 0;
    // After a seek backwards, the counter grows by old messages.
    const bool isBeforeCopies = hasAge && oldestWaitingAt + ageRounding < m_copies.firstSentAt;
    if (!partition.target || (isBeforeCopies && partition.latest.consumed >= *partition.target))
        partition.target = std::max(cursor.end(), partition.leastConsumed());
    return std::clamp<qint64>(*partition.target - partition.latest.consumed, 0, cursor.lag);
}

bool GroupProgress::wasSkipped(const Partition &partition) const
{
    // Such a group receives only the newest message, and counts all.
    if (m_copies.conflates && (partition.copies > 1 || !partition.isExact()))
        return true;
    // Each new message is either consumed or waiting, unless a seek has passed it.
    const Counts &latest = partition.latest;
    const auto &before = partition.before;
    if (!before) // the group may also have subscribed late, but nothing shows that its counter has moved
        return !partition.target && latest.stored > latest.end;
    return before->stored && latest.stored && *latest.stored - *before->stored > latest.end - before->end;
}

bool GroupProgress::needsExpiry() const
{
    return std::ranges::any_of(m_partitions, &Partition::mayHaveExpired);
}

void GroupProgress::applyExpiry(CopyExpiry expiry)
{
    for (Partition &partition : m_partitions) {
        if (!std::exchange(partition.mayHaveExpired, false) || expiry == CopyExpiry::RuledOut)
            continue;
        const bool seemsIdle = partition.isExact() && partition.latest.stored == 0;
        partition.stage = expiry == CopyExpiry::Unlikely || seemsIdle ? Stage::Estimated : Stage::Missed;
    }
}

ConsumerProgress GroupProgress::result() const
{
    using enum ConsumerProgress::Status;
    ConsumerProgress waiting;
    ConsumerProgress finished;
    qint64 ahead = 0;
    for (const Partition &partition : m_partitions) {
        if (partition.stage == Stage::Waiting) {
            waiting.combine(partition.waiting);
            ahead += partition.waiting.ahead.value_or(0);
        } else {
            finished.combine({.status = partition.stage == Stage::Missed ? NotConsumed : Passed,
                              .isEstimated = partition.stage == Stage::Estimated});
        }
    }
    if (ahead > 0)
        waiting.ahead = ahead;
    return waiting.status == Passed ? finished : waiting;
}

} // namespace dlo::queen
