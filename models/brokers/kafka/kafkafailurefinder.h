// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/kafkaconnection.h"
#include "brokers/progress/failurefinder.h"

namespace dlo::kafka {

//! Reading a topic has no side effects, so every topic that may hold a failed copy is searched.
class KafkaFailureFinder final : public FailureFinder
{
public:
    KafkaFailureFinder(Broker &client, std::shared_ptr<KafkaConnection> kafka);

    QCoro::Task<Result<void>> load(QSet<failurequeues::Route> routes) override;
    //! Includes the retry topics, because a record there has failed.
    [[nodiscard]] QStringList dlqsOf(const DestinationCopies &copies, bool takesAnyOrigin) const override;
    [[nodiscard]] Targets targetsOf(const DestinationCopies &copies, const Search &search) const override;
    [[nodiscard]] QString unreadErrorQueue(const DestinationCopies &, const Search &) const override { return {}; }
    QCoro::Task<Offsets> endOffsets(QString queue) override;
    QCoro::Task<Result<Level>> levelOf(QString dlq) override;
    QCoro::Task<Result<void>> read(QString queue, Target target, Visit visit) override;
    QCoro::Task<Result<void>> completeRead(QString queue, Target target, Visit visit, Result<void> listed) override;

private:
    [[nodiscard]] std::optional<Target> otherTarget(const Queue &topic, const QString &destination,
                                                    const Search &search) const;
    //! Waits for the transactions that are open now. False: one has not ended.
    QCoro::Task<Result<bool>> becomesReadable(QString topic);
    QCoro::Task<Result<void>> readFrom(QString topic, Offsets firsts, Visit visit);

    std::shared_ptr<KafkaConnection> m_kafka;
    QSet<QString> m_consumedTopics;
};

} // namespace dlo::kafka
