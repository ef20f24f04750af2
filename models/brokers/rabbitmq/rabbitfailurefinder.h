// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/failurefinder.h"
#include "brokers/rabbitmq/queueaccess.h"
#include "brokers/rabbitmq/rabbitconnection.h"

namespace dlo::rabbitmq {

//! A restart loses transient copies, also after they have reached a DLQ.
class RabbitFailureFinder final : public FailureFinder
{
public:
    RabbitFailureFinder(Broker &broker, std::shared_ptr<RabbitConnection> rabbit,
                        std::shared_ptr<QueueAccesses> queues);

    //! From the queue itself, because the statistics are late.
    QCoro::Task<Result<Level>> levelOf(QString dlq) override;
    [[nodiscard]] bool isVolatile() const override { return true; }
    QCoro::Task<Restart> restartSince(const DestinationCopies *copies) override;
    //! Unknown without the monitoring tag.
    QCoro::Task<std::optional<EpochMs>> startedAt() override;
    [[nodiscard]] bool isPersistent(const DeadLetter &letter) const override;
    //! Not with a priority, or after a renewal or restore.
    [[nodiscard]] bool keepsItsPlace(const DeadLetter &letter) const override;

private:
    std::shared_ptr<RabbitConnection> m_rabbit;
    std::shared_ptr<RabbitManagement> m_api; //!< null without the management API
    std::shared_ptr<QueueAccesses> m_queues;
};

} // namespace dlo::rabbitmq
