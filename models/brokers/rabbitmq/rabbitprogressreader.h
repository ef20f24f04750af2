// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/progressreader.h"
#include "brokers/rabbitmq/progresssample.h"
#include "brokers/rabbitmq/rabbitconnection.h"

namespace dlo::rabbitmq {

//! Takes the samples for judgeProgress(). Depths come from the queues themselves, because statistics can be a minute
//! old.
class RabbitProgressReader final : public ProgressReader
{
public:
    RabbitProgressReader(Broker *broker, std::shared_ptr<RabbitConnection> rabbit);

    [[nodiscard]] bool needsBaseline() const override { return m_rabbit->hasManagement(); }
    QCoro::Task<QJsonObject> baseline(DestinationCopies planned, EpochMs now) override;
    QCoro::Task<Result<void>> read(QSet<failurequeues::Route> routes) override;
    QCoro::Task<Result<ConsumerProgress>> progressOf(const DestinationCopies *copies, ProgressHistory *history,
                                                     EpochMs now) override;
    QCoro::Task<Result<ProgressForecast>> forecast(const DestinationCopies *planned) override;
    QCoro::Task<Result<ConsumerBacklog>> backlog(const DestinationCopies *copies) override;

private:
    QCoro::Task<Result<ProgressSample>> sampleOf(QString queue);
    QCoro::Task<Result<ProgressSample>> readDestination(QString queue);
    QCoro::Task<Result<std::vector<QueueFacts>>> factsOf(std::vector<Queue> queues);
    QCoro::Task<Result<std::vector<DelayQueueSample>>> readDelayQueues(QString destination,
                                                                       std::vector<QueueFacts> queues);
    QCoro::Task<Result<qint64>> depthOf(QueueFacts queue);

    QPointer<Broker> m_broker;
    std::shared_ptr<RabbitConnection> m_rabbit;
    failurequeues::Listing m_listing;
    std::optional<Result<std::vector<QueueFacts>>> m_facts; //!< of all queues
    QHash<QString, ProgressSample> m_samples;
};

} // namespace dlo::rabbitmq
