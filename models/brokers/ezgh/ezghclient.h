// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "brokers/ezgh/ezghpeeker.h"
#include "brokers/idempotentsender.h"

namespace dlo::ezgh {

/*! EZGH Cloud Queues over HTTP (brokers-http.md section 1). What is documented is exact; what is inferred stands in
   EzghRoutes, and what of it could do harm is off until the person vouches for it.

    Every call that names a queue takes its name, id or URL.

    Where ListQueues is denied or does not exist, queues go by their ids, see UnlistedQueues. */
class EzghClient final : public Broker, public Purger, public PolicyEditor, public CurlExporter, public IdempotentSender
{
    Q_OBJECT
public:
    explicit EzghClient(const BrokerEndpoint &endpoint, EzghRoutes routes = {}, QObject *parent = nullptr);
    ~EzghClient() override;

    //! Error Tls ("tls-file").
    [[nodiscard]] Result<void> setTls(const TlsOptions &options);
    //! See EzghLink::setPatience().
    void setPatience(std::chrono::milliseconds patience) { m_ezgh->link.setPatience(patience); }
    //! For tests. Members that are not set stay as they are.
    void setClock(Clock clock);
    [[nodiscard]] RequestThrottle *throttle() override { return &m_ezgh->link.http().throttle(); }

    QCoro::Task<Result<BrokerInfo>> probe() override;
    [[nodiscard]] const BrokerInfo &info() const override { return m_ezgh->info.get(); }
    QCoro::Task<Result<std::vector<Queue>>> queues() override;
    [[nodiscard]] std::shared_ptr<ProgressReader> progressReader() override;
    //! Without ListQueues this peeks; a queue in which no dead-lettered message is seen is Unknown.
    QCoro::Task<Result<QueueRole>> role(QString queue) override;
    //! Rejected "queue-url-other-server".
    [[nodiscard]] Result<QString> canonicalName(const QString &queue) const override;
    [[nodiscard]] std::shared_ptr<LetterReader> read(LetterQuery query, ReadAhead ahead) override;
    //! One page of read().
    QCoro::Task<Result<LetterPage>> letters(LetterQuery query, LetterCursor cursor);
    QCoro::Task<Result<PushReceipt>> push(PushItem item) override;
    QCoro::Task<Result<PushReceipt>> pushOnce(PushItem item, SendKey key) override;
    [[nodiscard]] std::chrono::seconds keyLifetime() const override { return std::chrono::hours(48); }
    QCoro::Task<Result<void>> accepts(Destination to, qsizetype bytes) override;
    [[nodiscard]] std::shared_ptr<Lease> lease() override { return m_lease; }
    [[nodiscard]] std::shared_ptr<ActionPreview> preview() override;
    //! Only once the user has confirmed the call.
    QCoro::Task<Result<PurgeReceipt>> purge(QString queue, std::optional<QString> group) override;
    QCoro::Task<Result<void>> setPolicy(QString queue, std::optional<RedrivePolicy> policy) override;
    QCoro::Task<std::optional<std::chrono::seconds>> dedupWindow(QString queue) override;
    QCoro::Task<Result<std::vector<DepthReading>>> depth() override;
    [[nodiscard]] Permission addressable(const DeadLetter &letter) const override;
    [[nodiscard]] PayloadCheck payloadCheck() const override;
    [[nodiscard]] QString curl(CurlOf what, const DeadLetter &letter) const override;
    void close() override;

    [[nodiscard]] Purger *purger() override { return this; }
    [[nodiscard]] QueueMover *mover() override { return m_mover.get(); }
    [[nodiscard]] PolicyEditor *policyEditor() override { return this; }
    [[nodiscard]] const CurlExporter *curlExporter() const override { return this; }

private:
    [[nodiscard]] bool isClosed() const override { return m_ezgh->link.isClosed(); }
    //! A coroutine works on a copy of this pointer, because the client may be destroyed while it waits.
    std::shared_ptr<EzghConnection> m_ezgh;
    std::shared_ptr<EzghPeeker> m_peeker;
    std::shared_ptr<Lease> m_lease;
    std::shared_ptr<QueueMover> m_mover;
};

} // namespace dlo::ezgh
