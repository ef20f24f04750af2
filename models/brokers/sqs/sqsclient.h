// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "brokers/queuepoller.h"
#include "brokers/sqs/sqsconnection.h"

namespace dlo::sqs {

/*! Amazon SQS, and servers that speak its JSON protocol (brokers-http.md section 2). Options of the endpoint: see
   SqsLink. Of a letter: Address::queue is the dead-letter queue, Address::partition the FIFO group, rowId and messageId
   the MessageId, transactionId the deduplication id, retries the receive count, which each look at it raises.

    Reading is a receive, see SqsHold; removing is one too. */
class SqsClient final : public Broker, public Purger, public PolicyEditor, public CurlExporter, public QueuePoller
{
    Q_OBJECT
public:
    explicit SqsClient(const BrokerEndpoint &endpoint, AwsEnvironment environment = AwsEnvironment::ofThisProcess(),
                       AwsClock::Source clock = {}, QObject *parent = nullptr);
    ~SqsClient() override;

    //! Error Tls ("tls-file").
    [[nodiscard]] Result<void> setTls(const TlsOptions &options);
    void setPatience(const Patience &patience) { m_sqs->link->setPatience(patience); }
    [[nodiscard]] RequestThrottle *throttle() override { return &m_sqs->link->http().throttle(); }
    //! Letters of one page at most.
    void setPageRows(qint64 rows) { m_pageRows = rows; }

    QCoro::Task<Result<BrokerInfo>> probe() override;
    [[nodiscard]] const BrokerInfo &info() const override { return m_sqs->info.get(); }
    QCoro::Task<Result<std::vector<Queue>>> queues() override;
    QCoro::Task<Result<std::vector<Queue>>> queuesNamed(QStringList names) override;
    QCoro::Task<Result<std::vector<Queue>>> cachedQueues(QStringList names, EpochMs since) override;
    QCoro::Task<Result<std::vector<Queue>>> discoverQueues() override;
    QCoro::Task<Result<QStringList>> queueNames() override;
    [[nodiscard]] qint64 requestsPerDiscovery() const override { return catalogue()->requestsPerDiscovery(); }
    [[nodiscard]] QMap<QString, Error> lookupErrors() const override { return m_sqs->catalogue->errors(); }
    [[nodiscard]] std::shared_ptr<ProgressReader> progressReader() override;
    QCoro::Task<Result<QueueRole>> role(QString queue) override;
    //! See canonicalQueueName().
    [[nodiscard]] Result<QString> canonicalName(const QString &queue) const override;
    [[nodiscard]] std::shared_ptr<LetterReader> read(LetterQuery query, ReadAhead ahead) override;
    //! See sendMessage().
    QCoro::Task<Result<PushReceipt>> push(PushItem item) override;
    QCoro::Task<Result<void>> accepts(Destination to, qsizetype bytes) override;
    [[nodiscard]] std::shared_ptr<Lease> lease() override;
    //! A second one within 60 s is RateLimited "PurgeQueueInProgress". Goes on for up to 60 s after the answer, and may
    //! take messages that arrive meanwhile.
    QCoro::Task<Result<PurgeReceipt>> purge(QString queue, std::optional<QString> group) override;
    QCoro::Task<Result<void>> setPolicy(QString queue, std::optional<RedrivePolicy> policy) override;
    QCoro::Task<std::optional<std::chrono::seconds>> dedupWindow(QString queue) override;
    QCoro::Task<Result<std::vector<DepthReading>>> depth() override;
    QCoro::Task<Result<std::vector<DepthReading>>> depthOf(QStringList queues) override;
    [[nodiscard]] Permission addressable(const DeadLetter &letter) const override;
    [[nodiscard]] PayloadCheck payloadCheck() const override;
    //! "$AWS_ACCESS_KEY_ID" and its kin stand for the credential, "$RECEIPT_HANDLE" for what a receive gives.
    [[nodiscard]] QString curl(CurlOf what, const DeadLetter &letter) const override;
    QCoro::Task<Unreleased> giveBack() override;
    void close() override;

    [[nodiscard]] Purger *purger() override { return this; }
    [[nodiscard]] QueueMover *mover() override { return m_mover.get(); }
    [[nodiscard]] DepthArchive *depthArchive() override { return m_archive.get(); }
    [[nodiscard]] PolicyEditor *policyEditor() override { return this; }
    [[nodiscard]] QueuePoller *poller() override { return this; }
    [[nodiscard]] const CurlExporter *curlExporter() const override { return this; }

private:
    [[nodiscard]] bool isClosed() const override { return m_sqs->link->isClosed(); }
    //! With the current marks and added queues, which change while connected.
    [[nodiscard]] const std::shared_ptr<SqsCatalogue> &catalogue() const;
    [[nodiscard]] QCoro::Task<Result<std::vector<Queue>>> queuesAfter(QCoro::Task<Result<void>> pass);

    //! A coroutine works on a copy of this pointer, because the client may be destroyed while it waits.
    std::shared_ptr<SqsConnection> m_sqs;
    std::shared_ptr<QueueMover> m_mover;
    std::unique_ptr<DepthArchive> m_archive;
    qint64 m_pageRows = 500;
};

} // namespace dlo::sqs
