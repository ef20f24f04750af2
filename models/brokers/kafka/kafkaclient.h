// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerregistry.h"
#include "brokers/kafka/kafkaconnection.h"
#include "brokers/kafka/sourcesampler.h"
#include "brokers/kafka/topichistory.h"

namespace dlo::kafka {

class KafkaCatalogue;

/*! One Kafka cluster. Of a letter: Address::queue is the dead-letter topic and Address::partitionId its partition
   there, sourceQueue and Address::partition are where it failed, and rowId is a RowId. BrokerInfo::identity is the
   cluster ID. */
class KafkaClient final : public Broker, public Reopener
{
    Q_OBJECT
public:
    KafkaClient(const BrokerEndpoint &endpoint, std::shared_ptr<Transport> transport, QObject *parent = nullptr);
    ~KafkaClient() override;

    [[nodiscard]] const std::shared_ptr<KafkaConnection> &connection() const { return m_kafka; }

    //! Refuses another cluster than that of accountOption, or of an earlier probe.
    QCoro::Task<Result<BrokerInfo>> probe() override;
    [[nodiscard]] const BrokerInfo &info() const override { return m_kafka->info.get(); }
    QCoro::Task<Result<std::vector<Queue>>> queues() override;
    QCoro::Task<Result<std::vector<Queue>>> uncountedQueues() override;
    QCoro::Task<Result<std::vector<Queue>>> queuesNamed(QStringList names) override;
    [[nodiscard]] QMap<QString, Error> lookupErrors() const override;
    QCoro::Task<Result<std::vector<ConsumerGroup>>> groups() override;
    [[nodiscard]] std::shared_ptr<ProgressReader> progressReader() override;
    [[nodiscard]] std::shared_ptr<BlockageProbe> blockageProbe() override;
    [[nodiscard]] std::shared_ptr<FailureFinder> failureFinder() override;
    QCoro::Task<Result<QueueRole>> role(QString queue) override;
    [[nodiscard]] Result<QString> canonicalName(const QString &queue) const override;
    [[nodiscard]] std::shared_ptr<LetterReader> read(LetterQuery query, ReadAhead ahead) override;
    QCoro::Task<Result<DeadLetter>> details(DeadLetter letter) override;
    QCoro::Task<Result<PushReceipt>> push(PushItem item) override;
    QCoro::Task<Result<void>> accepts(Destination to, qsizetype bytes) override;
    [[nodiscard]] std::shared_ptr<ActionPreview> preview() override;
    [[nodiscard]] std::shared_ptr<Lease> lease() override;
    QCoro::Task<Result<bool>> reopen(LetterKey letter) override;
    QCoro::Task<Result<std::vector<DepthReading>>> depth() override;
    [[nodiscard]] Permission addressable(const DeadLetter &letter) const override;
    [[nodiscard]] PayloadCheck payloadCheck() const override;
    void close() override { m_kafka->close(); }

    [[nodiscard]] Reopener *reopener() override { return this; }
    [[nodiscard]] CopyFinder *copyFinder() override { return m_copyFinder.get(); }
    [[nodiscard]] ProcessedSampler *processedSampler() override { return &m_sampler; }
    [[nodiscard]] SourceHistory *sourceHistory() override { return &m_history; }
    [[nodiscard]] std::shared_ptr<SchemaRegistry> schemaRegistry() override { return m_kafka->registry; }

private:
    //! A coroutine works on copies of these pointers, because the client may be destroyed while it waits.
    const std::shared_ptr<KafkaConnection> m_kafka;
    const std::shared_ptr<KafkaCatalogue> m_catalogue;
    const std::unique_ptr<CopyFinder> m_copyFinder;
    SourceSampler m_sampler{m_kafka};
    TopicHistory m_history{m_kafka};
    const QString m_boundCluster;
    const bool m_keepsTimestamps;
};

} // namespace dlo::kafka
