// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/capabilities.h"
#include "brokers/values.h"

// What a queue is for, where dead letters lie in queues of their own (Capabilities::deadLetterQueues). Pure, any
// thread.
namespace dlo {

//! No queue is known to send dead letters to \a name, so its messages may be waiting for a consumer. Fails closed: a
//! queue that is not among \a queues counts as live.
[[nodiscard]] bool isLiveQueue(const Capabilities &can, const std::vector<Queue> &queues, const QString &name);

//! Under which queue what dies in \a name is listed. Nothing: it has no redrive policy, or is not among \a queues.
[[nodiscard]] std::optional<QString> deadLetterQueueOf(const Capabilities &can, const std::vector<Queue> &queues,
                                                       const QString &name);

//! The one queue that sends its dead letters to \a name; empty where there are several or none.
[[nodiscard]] QString soleSourceOf(const std::vector<Queue> &queues, const QString &name);

} // namespace dlo
