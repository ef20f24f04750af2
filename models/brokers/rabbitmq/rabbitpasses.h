// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/lease.h"
#include "brokers/sourceresolver.h"

#include <memory>

namespace dlo::rabbitmq {

class PassServices;
class QueueAccesses;
class RabbitConnection;

//! The readers and leases of one connection. They share one pass per queue. GUI thread.
class RabbitPasses
{
public:
    explicit RabbitPasses(std::shared_ptr<RabbitConnection> connection);
    explicit RabbitPasses(std::shared_ptr<PassServices> services);
    ~RabbitPasses(); //!< calls close()
    Q_DISABLE_COPY_MOVE(RabbitPasses)

    [[nodiscard]] std::shared_ptr<LetterReader> read(LetterQuery query, const QueueLookup &lookUp = {});
    [[nodiscard]] std::shared_ptr<Lease> lease();
    [[nodiscard]] const std::shared_ptr<QueueAccesses> &queues() const { return m_queues; }
    //! Ends every pass, after renewing the messages that would not survive it.
    QCoro::Task<Unreleased> giveBack();
    //! Ends the pass over \a queue. A purge needs this first, because it skips held messages.
    QCoro::Task<> giveBack(const QString &queue);
    //! Pending and later calls are Cancelled at once.
    void close();

private:
    std::shared_ptr<QueueAccesses> m_queues;
};

} // namespace dlo::rabbitmq
