// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"

namespace dlo {

//! An optional interface of a Broker that has to read messages in order to count them.
class UncountedQueueLister
{
public:
    virtual ~UncountedQueueLister() = default;
    //! Broker::queues() with the roles, but without depths and retention.
    virtual QCoro::Task<Result<std::vector<Queue>>> uncountedQueues() = 0;
};

//! For a caller that is about to read every DLQ. Depths may be unknown.
[[nodiscard]] inline QCoro::Task<Result<std::vector<Queue>>> queuesToScan(Broker *broker)
{
    auto *lister = dynamic_cast<UncountedQueueLister *>(broker);
    return lister ? lister->uncountedQueues() : broker->queues();
}

} // namespace dlo
