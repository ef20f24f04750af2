// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/progress/destinationcopies.h"

#include "brokers/progress/failurequeues.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

EpochMs DestinationCopies::retryTimeOr(EpochMs assumedMs) const
{
    return retryTimeMs.value_or(std::max(assumedMs, shownRetryTime.milliseconds()));
}

QSet<failurequeues::Route> DestinationCopies::routes() const
{
    QSet<failurequeues::Route> all;
    for (const QString &origin : origins)
        all.insert({origin, queue});
    return all;
}

void DestinationCopies::add(const Copy &copy)
{
    ++count;
    origins.insert(copy.original.queue);
    firstSentAt = std::min(firstSentAt, copy.startedAt);
    lastSentAt = std::max(lastSentAt, copy.completedAt);
    oldestFailureAt = std::min(oldestFailureAt, copy.original.failedAt);
    newestFailureAt = std::max(newestFailureAt, copy.original.failedAt);
    hasIds = hasIds && (!copy.transactionId.isEmpty() || !copy.messageId.isEmpty());

    // On a log, the ID is "<topic>@<partition>:<offset>".
    const QStringView position = QStringView(copy.messageId).mid(copy.messageId.lastIndexOf(u'@') + 1);
    const qsizetype colon = position.indexOf(u':');
    bool hasOffset = false;
    const qint64 offset = colon > 0 ? position.mid(colon + 1).toLongLong(&hasOffset) : 0;
    hasOffsets = hasOffsets && hasOffset && offset >= 0;
    if (hasOffsets)
        offsets[position.left(colon).toInt()] += offset;
}

void DestinationCopies::addPlanned(const DeadLetter &original, const QString &partition, const QStringList &otherGroups,
                                   qsizetype times)
{
    count += times;
    origins.insert(original.address.queue);
    addOriginal(original, partition, otherGroups, times);
}

QString DestinationCopies::addOriginal(const DeadLetter &original, const QString &partition,
                                       const QStringList &otherGroups, qsizetype times)
{
    const Destination home = original.home();
    const Destination to{queue, partition.isEmpty() ? home.partition : partition};
    QString name = to.partition.isEmpty() ? unnamedPartition : to.partition;
    QStringList failedGroups = otherGroups + QStringList{original.failedGroup()};
    failedGroups.removeDuplicates();
    for (const QString &group : std::as_const(failedGroups)) {
        groups.insert(group);
        partitionsOfGroup[group][name] += times;
    }
    hasChangedPartition = hasChangedPartition || to != home;
    failedHere = failedHere || home.queue == queue;
    wasMovedByPolicy = wasMovedByPolicy || failurequeues::wasMovedByPolicy(original);
    retries = std::max(retries, original.retries.value_or(0));
    shownRetryTime.add(original);
    if (headerNames.isEmpty())
        std::ranges::transform(original.headers, std::back_inserter(headerNames), &Header::name);
    const auto isPersistent
        = [](const Header &header) { return header.name == "delivery_mode"_L1 && header.value == "2"; };
    hasTransient = hasTransient || std::ranges::none_of(original.headers, isPersistent);
    partitions.insert(name);
    return name;
}

} // namespace dlo
