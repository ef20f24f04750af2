// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "practice/context.h"

namespace dlo::practice {

//! Numbers of a queue, added up over its partitions.
struct QueueSummary
{
    State::Counts counts;
    qint64 deadLetter = 0; //!< as this generation's statistics say: C++ never takes one back (observed, section O)
    qint64 retainedBytes = 0;
    qint64 segments = 0; //!< one for each partition that has messages
    qint64 consumed = 0; //!< by all groups
};

[[nodiscard]] QueueSummary summaryOf(const Context &context, const Queue &queue);
[[nodiscard]] qint64 statisticalDead(const Context &context, const Partition &partition);
//! {"total":…,"pending":…,"processing":…} and, with \a full, completed and deadLetter.
[[nodiscard]] QByteArray messagesJson(const Context &context, const State::Counts &counts, qint64 deadLetter,
                                      bool full);
//! {"completed":…,"deadLetter":…,"failed":…,"pending":…,"processing":…,"total":…}
[[nodiscard]] QByteArray statsJson(const Context &context, const State::Counts &counts, qint64 deadLetter);
//! An object that begins with the ID, name, namespace and task of \a queue.
[[nodiscard]] ObjectWriter queueObject(const Context &context, const Queue &queue);
//! A partition as the status of its queue shows it.
[[nodiscard]] QByteArray partitionJson(const Context &context, const Partition &partition);
//! By name on Queen 3, else oldest first.
[[nodiscard]] std::vector<const Partition *> listedPartitions(const Context &context, const Queue &queue);
//! Those that can be reached. Newest first on C++ (observed, section O), else oldest first.
[[nodiscard]] std::vector<const Queue *> listedQueues(const Context &context);

//! A queue as the list of resources shows it.
[[nodiscard]] ObjectWriter listedQueueObject(const Context &context, const Queue &queue);
[[nodiscard]] QByteArray segmentsJson(const Context &context, const QueueSummary &summary);

} // namespace dlo::practice
