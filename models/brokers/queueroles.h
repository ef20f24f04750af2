// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/capabilities.h"
#include "brokers/endpointoptions.h"
#include "brokers/values.h"

// What a queue is for, where dead letters lie in queues of their own (Capabilities::deadLetterQueues). Pure, any
// thread.
namespace dlo {

//! Sets Queue::marked and Queue::defaultDestination, and counts the messages of a marked queue as dead letters. Marks
//! that \a queues had before are undone. A mark names a queue by name or by Queue::id.
void applyDeadLetterMarks(std::vector<Queue> &queues, const DeadLetterMarks &marks);

//! \a name is not marked, and no queue is known to send dead letters to it, so its messages may be waiting for a
//! consumer. Fails closed: a queue that is not among \a queues counts as live.
[[nodiscard]] bool isLiveQueue(const Capabilities &can, const std::vector<Queue> &queues, const QString &name);

//! Under which queue what dies in \a name is listed. Nothing: it has no redrive policy, or is not among \a queues.
[[nodiscard]] std::optional<QString> deadLetterQueueOf(const Capabilities &can, const std::vector<Queue> &queues,
                                                       const QString &name);

//! The DLQs that a message can fail into after it went from the DLQ \a origin to \a destination. Empty: none is known.
[[nodiscard]] QStringList repeatFailureQueuesOf(const Capabilities &can, const std::vector<Queue> &queues,
                                                const QString &origin, const QString &destination);

//! The one queue that sends its dead letters to \a name; empty where there are several or none.
[[nodiscard]] QString soleSourceOf(const std::vector<Queue> &queues, const QString &name);

//! Where a message of the DLQ \a name goes if it names no source and the user names no destination. Empty: the queue
//! has no default destination.
[[nodiscard]] QString defaultDestinationOf(const std::vector<Queue> &queues, const QString &name);

//! A queue that is known not to be a DLQ, so it has no DLQ depth. Unlike isLiveQueue(), false if \a name is not among
//! \a queues.
[[nodiscard]] bool isKnownLiveQueue(const Capabilities &can, const std::vector<Queue> &queues, const QString &name);
//! Queen's lag leaves out the partitions that \a group has never read. 0 on other brokers.
[[nodiscard]] qint64 unreadPartitions(const Capabilities &can, const std::vector<Queue> &queues,
                                      const ConsumerGroup &group);

} // namespace dlo
