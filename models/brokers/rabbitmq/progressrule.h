// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/consumerprogress.h"
#include "brokers/progress/destinationcopies.h"
#include "brokers/rabbitmq/progressstate.h"

// Pure; any thread.
namespace dlo::rabbitmq {

/*! The consumers have passed the copies when all of this is true:
    1. They have left the destination. It was empty after the send, or, as an estimate, its backlog has been
   acknowledged and a copy has had time to fail.
    2. None can be in a delay queue, or with a consumer that acknowledges before it processes.
    3. The counters show that they were consumed, and that nothing has vanished from the queue undelivered. */
[[nodiscard]] ConsumerProgress judgeProgress(const DestinationCopies &copies, const ProgressBaseline &baseline,
                                             const ProgressSample &sample, ProgressState &state);

//! How long a consumer is assumed to hold a copy before it gives up.
[[nodiscard]] EpochMs retryTimeOf(const DestinationCopies &copies);

//! How long after its acknowledgement a copy is assumed to be able to fail.
[[nodiscard]] EpochMs gracePeriodOf(const DestinationCopies &copies, bool isAutoAcknowledged);

} // namespace dlo::rabbitmq
