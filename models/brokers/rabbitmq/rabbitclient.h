// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "brokers/identityguard.h"
#include "brokers/rabbitmq/rabbitconnection.h"
#include "brokers/rabbitmq/rabbitlease.h"

namespace dlo::rabbitmq {

/*! One vhost of a RabbitMQ broker: AMQP 0-9-1 for messages, the management API for everything else. Of a letter:
    Address::queue is the DLQ, sourceQueue the queue that rejected it, rowId a RowId, and
   transactionId the ID of the redrive that last sent it.
    details() reads nothing: a delivery has everything, and another one would count against the delivery limit. */
class RabbitClient final : public Broker, public Purger
{
    Q_OBJECT
public:
    explicit RabbitClient(const BrokerEndpoint &endpoint, QObject *parent = nullptr);
    ~RabbitClient() override;

    //! Checks the files and the proxy setting. Error Tls "tls-file" or Rejected "bad-proxy".
    [[nodiscard]] Result<void> setTls(const TlsOptions &options);
    [[nodiscard]] RequestThrottle *throttle() override { return &m_rabbit->management->http().throttle(); }

    //! Tries both ports at once. With only one, BrokerInfo::limitations says what is missing.
    QCoro::Task<Result<BrokerInfo>> probe() override;
    [[nodiscard]] const BrokerInfo &info() const override { return m_rabbit->info.get(); }
    QCoro::Task<Result<std::vector<Queue>>> queues() override;
    QCoro::Task<Result<std::vector<Queue>>> queuesNamed(QStringList names) override;
    QCoro::Task<Result<QueueRole>> role(QString queue) override;
    QCoro::Task<Result<bool>> mayDropFailures(QString queue) override;
    [[nodiscard]] std::shared_ptr<ProgressReader> progressReader() override;
    [[nodiscard]] std::shared_ptr<FailureFinder> failureFinder() override;
    [[nodiscard]] Result<QString> canonicalName(const QString &queue) const override;
    [[nodiscard]] std::shared_ptr<LetterReader> read(LetterQuery query, ReadAhead ahead) override;
    QCoro::Task<Result<PushReceipt>> push(PushItem item) override;
    QCoro::Task<Result<void>> accepts(Destination to, qsizetype bytes) override;
    [[nodiscard]] std::shared_ptr<ActionPreview> preview() override;
    [[nodiscard]] std::shared_ptr<Lease> lease() override { return makeRabbitLease(m_queues); }
    [[nodiscard]] Identity identityOf(const LetterKey &key) const override;
    [[nodiscard]] std::optional<Twins> twinsOf(const LetterKey &key) const override;
    //! Messages that a consumer holds stay. Streams are refused.
    QCoro::Task<Result<PurgeReceipt>> purge(QString queue, std::optional<QString> group) override;
    QCoro::Task<Result<std::vector<DepthReading>>> depth() override;
    [[nodiscard]] Permission addressable(const DeadLetter &letter) const override;
    [[nodiscard]] PayloadCheck payloadCheck() const override;
    QCoro::Task<Unreleased> giveBack() override { return m_queues->giveBack(); }
    void close() override;

    [[nodiscard]] Purger *purger() override { return this; }
    [[nodiscard]] DepthArchive *depthArchive() override;

private:
    [[nodiscard]] bool isClosed() const override { return m_rabbit->isClosed(); }

    const BrokerEndpoint m_endpoint;
    //! A coroutine works on copies of these pointers, because the client may be destroyed while it waits.
    const std::shared_ptr<RabbitConnection> m_rabbit;
    const std::shared_ptr<QueueAccesses> m_queues;
    const std::shared_ptr<RabbitManagement> m_probeApi; //!< reads the identity, so it has no guard
    std::shared_ptr<IdentityGuard> m_guard;
};

} // namespace dlo::rabbitmq
