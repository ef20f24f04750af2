// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/failedgroups.h"

#include "brokers/progress/failurefinder.h"
#include "core/errorcode.h"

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

} // namespace dlo::kafka
