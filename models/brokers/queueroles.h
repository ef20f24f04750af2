// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/capabilities.h"
#include "brokers/values.h"

// What a queue is for, where dead letters lie in queues of their own (Capabilities::deadLetterQueues). Pure, any
// thread.
namespace dlo {

//! \a name is among \a queues and none of them sends it dead letters: as far as is known, its messages wait for a
//! consumer.
[[nodiscard]] bool isLiveQueue(const Capabilities &can, const std::vector<Queue> &queues, const QString &name);

//! Under which queue what dies in \a name is listed. Nothing: it has no redrive policy, or is not among \a queues.
[[nodiscard]] std::optional<QString> deadLetterQueueOf(const Capabilities &can, const std::vector<Queue> &queues,
                                                       const QString &name);

//! The one queue that sends its dead letters to \a name; empty where there are several or none.
[[nodiscard]] QString soleSourceOf(const std::vector<Queue> &queues, const QString &name);

} // namespace dlo
