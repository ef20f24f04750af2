// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/failedgroups.h"

#include "brokers/progress/failurefinder.h"
#include "base/core/errorcode.h"

#include <algorithm>
#include <ranges>

namespace dlo::kafka {

namespace {

//! Positions in the destination, as partition and offset.
struct FailedPositions
{
    QSet<std::pair<int, qint64>> ofOriginals; //!< and of what their groups failed in the same period
    QHash<QString, QSet<std::pair<int, qint64>>> byOtherGroup;

    void add(const DestinationCopies *copies, const DeadLetter &letter)
    {
        const MessageOrigin origin = letter.origin();
        if (origin.queue != copies->queue || origin.position.isEmpty() || origin.group.isEmpty())
            return;
        const std::pair position(origin.partition.toInt(), origin.position.toLongLong());
        const EpochMs failedAt = letter.failedAt.value_or(0);
        if (!copies->groups.contains(origin.group))
            byOtherGroup[origin.group].insert(position);
        else if (failedAt >= copies->oldestFailureAt && failedAt <= copies->newestFailureAt)
            ofOriginals.insert(position);
    }
};

} // namespace

QCoro::Task<Result<QStringList>> otherFailedGroups(QPointer<Broker> broker, const DestinationCopies *copies)
{
    if (!broker)
        co_return fail(closedError());
    FailureFinder finder(*broker);
    if (const auto loaded = co_await finder.load(copies->routes()); !loaded)
        co_return fail(loaded.error());
    FailedPositions positions;
    const FailureFinder::Visit visit = std::bind_front(&FailedPositions::add, &positions, copies);
    const QStringList dlqs = finder.dlqsOf(*copies, true);
    for (const QString &dlq : dlqs) {
        const auto read = co_await failurequeues::visitQueue(broker, dlq, visit);
        if (!read && read.error().code != ErrorCode::NotSeen)
            co_return fail(read.error());
    }
    QStringList groups;
    for (const auto &[group, failed] : positions.byOtherGroup.asKeyValueRange()) {
        if (failed.intersects(positions.ofOriginals))
            groups += group;
    }
    co_return groups;
}

void FailuresByGroup::addPlanned(quint32 row, const MessageOrigin &origin)
{
    m_planned.push_back({row, origin.group, {origin.partition, origin.position}});
    if (!origin.group.isEmpty() && !origin.partition.isEmpty() && !origin.position.isEmpty())
        m_records[{origin.partition, origin.position}].planned += origin.group;
}

void FailuresByGroup::addListed(const MessageOrigin &origin, HandledState state)
{
    const auto record = m_records.find({origin.partition, origin.position});
    if (record == m_records.end())
        return;
    record->wasRedriven = record->wasRedriven || state == HandledState::Redriven;
    record->listed += origin.group;
}

//! Frameworks add prefixes and suffixes to the names of groups.
void FailuresByGroup::attributeTo(const QString &group)
{
    for (Planned &each : m_planned) {
        if (group.contains(each.group) || each.group.contains(group))
            each.group = group;
    }
}

Finding::Rows FailuresByGroup::rows() const
{
    return m_planned | std::views::transform(&Planned::row) | std::ranges::to<Finding::Rows>();
}

Finding::Rows FailuresByGroup::notFailedBy(const QString &group) const
{
    const QLatin1StringView connect("connect-"); // a connector's dead letters name it without this prefix
    const QString connector = group.startsWith(connect) ? group.sliced(connect.size()) : group;
    const auto isGroup = [&](const QString &name) { return name == group || name == connector; };
    Finding::Rows rows;
    for (const Planned &each : m_planned) {
        const Groups others = m_records.value(each.position);
        if (!isGroup(each.group) && std::ranges::none_of(others.planned, isGroup)
            && (others.wasRedriven || std::ranges::none_of(others.listed, isGroup)))
            rows.push_back(each.row);
    }
    return rows;
}

} // namespace dlo::kafka
