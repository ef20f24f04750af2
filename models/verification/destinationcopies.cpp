// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "verification/destinationcopies.h"

#include "verification/failurequeues.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

void DestinationCopies::add(const CopyIndex::Copy &copy, EpochMs completedAt)
{
    ++count;
    origins.insert(copy.from.queue);
    firstSentAt = std::min(firstSentAt, copy.at);
    lastSentAt = std::max(lastSentAt, completedAt);
    oldestFailureAt = std::min(oldestFailureAt, copy.from.failedAt);
    newestFailureAt = std::max(newestFailureAt, copy.from.failedAt);
    hasIds = hasIds && (!copy.transactionId.isEmpty() || !copy.messageId.isEmpty());

    // On a log, the ID is "<topic>@<partition>:<offset>".
    const QStringView position = QStringView(copy.messageId).mid(copy.messageId.lastIndexOf(u'@') + 1);
    const qsizetype colon = position.indexOf(u':');
    bool hasOffset = false;
    const qint64 offset = colon > 0 ? position.mid(colon + 1).toLongLong(&hasOffset) : 0;
    hasOffsets = hasOffsets && hasOffset && offset >= 0;
    if (hasOffsets) {
        qint64 &last = lastOffsets[position.left(colon).toInt()];
        last = std::max(last, offset);
    }
}

void DestinationCopies::addOriginal(const DeadLetter &original, const QString &partition)
{
    const Destination home = original.home();
    const Destination to{queue, partition.isEmpty() ? home.partition : partition};
    groups.insert(original.failedGroup());
    partitions.insert(to.partition.isEmpty() ? unnamedPartition : to.partition);
    hasChangedPartition = hasChangedPartition || to != home;
    failedHere = failedHere || home.queue == queue;
    wasMovedByPolicy = wasMovedByPolicy || failurequeues::wasMovedByPolicy(original);
    retries = std::max(retries, original.retries.value_or(0));
    const auto isPersistent
        = [](const Header &header) { return header.name == "delivery_mode"_L1 && header.value == "2"; };
    hasTransient = hasTransient || std::ranges::none_of(original.headers, isPersistent);
}

} // namespace dlo
