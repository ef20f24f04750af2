// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "base/core/result.h"

#include <QCoroTask>

#include <chrono>
#include <vector>

namespace dlo {

//! Of a broker that needs a request for each queue, so that monitoring must not repeat queues() or depth(). GUI thread.
class QueuePoller
{
public:
    static constexpr std::chrono::minutes discoveryInterval{5};

    virtual ~QueuePoller() = default;

    //! Like Broker::depth(), but requests only \a queues. Every other DLQ has the depth that was read last.
    virtual QCoro::Task<Result<std::vector<DepthReading>>> depthOf(QStringList queues) = 0;
    //! Like Broker::queues(), but reads only new queues and a share of the others, in rotation.
    virtual QCoro::Task<Result<std::vector<Queue>>> discoverQueues() = 0;
    //! Without reading any of the queues.
    virtual QCoro::Task<Result<QStringList>> queueNames() = 0;
    //! What discoverQueues() costs when it finds nothing new.
    [[nodiscard]] virtual qint64 requestsPerDiscovery() const = 0;
};

} // namespace dlo
