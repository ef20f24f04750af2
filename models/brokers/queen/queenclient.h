// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "brokers/queen/queenclock.h"
#include "brokers/queen/queencounts.h"
#include "brokers/queen/queenencryption.h"
#include "brokers/queen/queenhistory.h"
#include "brokers/queen/queenlink.h"
#include "brokers/queen/queenpager.h"
#include "brokers/queen/queenpopper.h"
#include "brokers/queen/queenpusher.h"
#include "brokers/queen/queensampler.h"
#include "base/core/turns.h"

namespace dlo::queen {

/*! Queen MQ over HTTP, every generation (queen-http.md, queen-cpp-0.15-observed.md). What differs between them is in
   the wire files beside this one; here is the order of calls. */
class QueenClient final : public Broker,
                          public Replayer,
                          public Purger,
                          public TraceSource,
                          public CurlExporter,
                          public StoredPayloads
{
    Q_OBJECT
public:
    explicit QueenClient(const BrokerEndpoint &endpoint, PageSize pageSize = {}, QObject *parent = nullptr);
    ~QueenClient() override;

    //! Error Tls ("tls-file").
    [[nodiscard]] Result<void> setTls(const TlsOptions &options);

    //! See QueenLink::setPatience().
    void setPatience(std::chrono::milliseconds patience) { m_link.setPatience(patience); }
    [[nodiscard]] RequestThrottle *throttle() override { return &m_link.http().throttle(); }

    QCoro::Task<Result<BrokerInfo>> probe() override;
    [[nodiscard]] const BrokerInfo &info() const override { return m_link.info(); }
    QCoro::Task<Result<std::vector<Queue>>> queues() override;
    QCoro::Task<Result<std::vector<Queue>>> queuesNamed(QStringList names) override;
    QCoro::Task<Result<std::vector<Queue>>> cachedQueues(QStringList names, EpochMs since) override;
    [[nodiscard]] QMap<QString, Error> lookupErrors() const override { return m_catalogue.lookupErrors(); }
    QCoro::Task<Result<QueueRole>> role(QString queue) override;
    QCoro::Task<Result<std::vector<ConsumerGroup>>> groups() override;
    QCoro::Task<Result<std::vector<PartitionLag>>> partitionLags(QString queue, QString group) override;
    [[nodiscard]] std::shared_ptr<ProgressReader> progressReader() override;
    [[nodiscard]] std::shared_ptr<FailureFinder> failureFinder() override;
    [[nodiscard]] std::shared_ptr<BlockageProbe> blockageProbe() override;
    [[nodiscard]] std::shared_ptr<LetterReader> read(LetterQuery query, ReadAhead ahead) override;
    //! The one page at \a cursor, without the hidden queues of a queue that \a query names.
    QCoro::Task<Result<LetterPage>> letters(LetterQuery query, LetterCursor cursor);
    QCoro::Task<Result<DeadLetter>> details(DeadLetter letter) override;
    QCoro::Task<Result<std::vector<DeadLetter>>> storedWithId(DeadLetter letter) override;
    QCoro::Task<Result<QStringList>> sourcesOf(QString queue, std::vector<DeadLetter> letters) override;
    QCoro::Task<Result<PushReceipt>> push(PushItem item) override;
    QCoro::Task<Result<void>> accepts(Destination to, qsizetype bytes) override;
    [[nodiscard]] std::shared_ptr<Lease> lease() override;
    QCoro::Task<Result<RemoveReceipt>> remove(DeadLetter letter);
    [[nodiscard]] Replayer *replayer() override { return this; }
    [[nodiscard]] Purger *purger() override { return this; }
    [[nodiscard]] TraceSource *traceSource() override { return this; }
    [[nodiscard]] ProcessedSampler *processedSampler() override { return &m_sampler; }
    [[nodiscard]] SourceHistory *sourceHistory() override { return &m_history; }
    [[nodiscard]] std::shared_ptr<ActionPreview> preview() override;
    QCoro::Task<Result<MessageTraces>> traces(DeadLetter letter) override;
    [[nodiscard]] const CurlExporter *curlExporter() const override { return this; }
    [[nodiscard]] QString replayTransactionId(const LetterKey &letter) const override;
    QCoro::Task<Result<ReplayReceipt>> replay(DeadLetter letter, std::optional<Destination> to) override;
    QCoro::Task<Result<PurgeReceipt>> purge(QString queue, std::optional<QString> group) override;
    QCoro::Task<std::optional<std::chrono::seconds>> dedupWindow(QString queue) override;
    QCoro::Task<Result<bool>> mayDropFailures(QString queue) override;
    QCoro::Task<Result<std::vector<DepthReading>>> depth() override;
    [[nodiscard]] Permission addressable(const DeadLetter &letter) const override;
    [[nodiscard]] PayloadCheck payloadCheck() const override;
    [[nodiscard]] Normaliser normaliser() const override;
    [[nodiscard]] QString curl(CurlOf what, const DeadLetter &letter) const override;
    [[nodiscard]] bool mayReadStored() const override { return m_popper->mayRead(); }
    QCoro::Task<Result<bool>> isStored(DeadLetter letter) override;
    QCoro::Task<std::vector<Payload>> readStored(std::vector<DeadLetter> letters) override;
    QCoro::Task<Unreleased> giveBack() override;
    void close() override;

private:
    //! \a letter with the payload of its row in the list; unchanged when the row is gone.
    QCoro::Task<Result<DeadLetter>> withListedPayload(DeadLetter letter);
    //! Where a replay of \a letter is asked for, and with what body.
    [[nodiscard]] Result<HttpRequest> replayRequest(const DeadLetter &letter,
                                                    const std::optional<Destination> &to) const;
    QCoro::Task<Result<ReplayReceipt>> replayOnce(DeadLetter letter, std::optional<Destination> to);
    //! \a queue may be a hidden one.
    QCoro::Task<Result<PurgeReceipt>> purgeOne(QString queue, std::optional<QString> group);
    //! Calls \a send, which takes dead letters out of \a queue, as soon as the broker has room for it.
    template <typename Send>
    std::invoke_result_t<Send> removeInTurn(QString queue, Send send);

    QueenLink m_link;
    QueenClock m_queenClock{&m_link, clock()};
    QueueEncryption m_encryption{&m_link};
    QueenCatalogue m_catalogue{&m_link, &m_encryption, &liveQueues()};
    std::shared_ptr<Turns> m_removalTurns; //!< null: no limit
    QueenSampler m_sampler{&m_link, clock()};
    QueenHistory m_history{this, &m_link};
    std::shared_ptr<QueenPusher> m_pusher = std::make_shared<QueenPusher>(&m_link);
    std::shared_ptr<QueenPopper> m_popper = std::make_shared<QueenPopper>(&m_link, clock());
    PageSize m_pageSize;
};

} // namespace dlo::queen
