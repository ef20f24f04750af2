// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "brokers/sqs/sqscatalogue.h"
#include "brokers/sqs/sqshold.h"
#include "brokers/sqs/sqsreading.h"

#include <QHash>
#include <QSet>

#include <deque>

namespace dlo::sqs {

/*! Amazon SQS, and servers that speak its JSON protocol (brokers-http.md section 2). Options of the endpoint: see
   SqsLink. Of a letter: Address::queue is the dead-letter queue, Address::partition the FIFO group, rowId and messageId
   the MessageId, transactionId the deduplication id, retries the receive count, which each look at it raises.

    Reading is a receive, see SqsHold; removing is one too. Nothing is known of why a message died, nor when. */
class SqsClient final : public Broker
{
    Q_OBJECT
public:
    explicit SqsClient(const BrokerEndpoint &endpoint, AwsEnvironment environment = AwsEnvironment::ofThisProcess(),
                       AwsClock::Source clock = {}, QObject *parent = nullptr);
    ~SqsClient() override;

    //! Error Tls ("tls-file").
    [[nodiscard]] Result<void> setTls(const TlsOptions &options);
    void setPatience(const Patience &patience) { m_link->setPatience(patience); }
    //! Letters of one page at most.
    void setPageRows(qint64 rows) { m_pageRows = rows; }

    QCoro::Task<Result<BrokerInfo>> probe() override;
    [[nodiscard]] const BrokerInfo &info() const override { return m_info; }
    QCoro::Task<Result<std::vector<Queue>>> queues() override;
    QCoro::Task<Result<std::vector<ConsumerGroup>>> groups() override;
    QCoro::Task<Result<QueueRole>> role(QString queue) override;
    //! See canonicalQueueName().
    [[nodiscard]] Result<QString> canonicalName(const QString &queue) const override;
    QCoro::Task<Result<LetterPage>> letters(LetterQuery query, LetterCursor cursor) override;
    QCoro::Task<Result<DeadLetter>> details(DeadLetter letter) override;
    //! For a FIFO queue PushItem::transactionId is the deduplication id; without one it gets a new one. Standard queues
    //! take none, and remember nothing. Besides what Broker says, Rejected: "fifo-needs-group",
    //! "transaction-id-invalid", "partition-invalid"; Malformed "digest-mismatch" (mayHaveHappened).
    QCoro::Task<Result<PushReceipt>> push(PushItem item) override;
    QCoro::Task<Result<void>> accepts(Destination to, qsizetype bytes) override;
    //! Errors of SqsHold::find() too; so of remove().
    QCoro::Task<Result<bool>> reserve(DeadLetter letter) override;
    void release(const DeadLetter &letter) override;
    QCoro::Task<Result<RemoveReceipt>> remove(DeadLetter letter) override;
    QCoro::Task<Result<ReplayReceipt>> replay(DeadLetter letter, std::optional<Destination> to) override;
    //! A second one within 60 s is RateLimited "PurgeQueueInProgress". Goes on for up to 60 s after the answer, and may
    //! take messages that arrive meanwhile.
    QCoro::Task<Result<PurgeReceipt>> purge(QString queue, std::optional<QString> group) override;
    QCoro::Task<Result<MoveTask>> startMove(MoveRequest request) override;
    QCoro::Task<Result<MoveTask>> move(MoveTask task) override;
    QCoro::Task<Result<std::vector<MoveTask>>> moves(QString queue) override;
    QCoro::Task<Result<MoveTask>> cancelMove(MoveTask task) override;
    QCoro::Task<Result<void>> setPolicy(QString queue, std::optional<RedrivePolicy> policy) override;
    QCoro::Task<std::optional<std::chrono::seconds>> dedupWindow(QString queue) override;
    QCoro::Task<Result<std::vector<DepthReading>>> depth() override;
    [[nodiscard]] Permission addressable(const DeadLetter &letter) const override;
    [[nodiscard]] PayloadCheck payloadCheck() const override;
    //! "$AWS_ACCESS_KEY_ID" and its kin stand for the credential, "$RECEIPT_HANDLE" for what a receive gives.
    [[nodiscard]] QString curl(CurlOf what, const DeadLetter &letter) const override;
    QCoro::Task<> giveBack() override;
    void close() override;

private:
    //! The calls of Broker, with the words of the server as they came.
    QCoro::Task<Result<BrokerInfo>> probeAsTold();
    QCoro::Task<Result<std::vector<Queue>>> queuesAsTold();
    QCoro::Task<Result<LetterPage>> lettersAsTold(LetterQuery query, LetterCursor cursor);
    QCoro::Task<Result<PushReceipt>> pushAsTold(PushItem item);
    QCoro::Task<Result<std::shared_ptr<SqsHold>>> holdFor(DeadLetter letter);
    QCoro::Task<Result<bool>> reserveAsTold(DeadLetter letter);
    QCoro::Task<Result<RemoveReceipt>> removeAsTold(DeadLetter letter);
    QCoro::Task<Result<PurgeReceipt>> purgeAsTold(QString queue, std::optional<QString> group);
    QCoro::Task<Result<MoveTask>> startMoveAsTold(MoveRequest request);
    QCoro::Task<Result<MoveTask>> moveAsTold(MoveTask task);
    QCoro::Task<Result<std::vector<MoveTask>>> movesAsTold(QString queue);
    QCoro::Task<Result<MoveTask>> cancelMoveAsTold(MoveTask task);
    QCoro::Task<Result<void>> setPolicyAsTold(QString queue, std::optional<RedrivePolicy> policy);
    QCoro::Task<Result<std::vector<DepthReading>>> depthAsTold();

    QCoro::Task<Result<std::shared_ptr<LetterReading>>> startReading(LetterQuery query);
    [[nodiscard]] std::shared_ptr<SqsHold> holdOf(const QString &queue);
    [[nodiscard]] PushReceipt receiptOf(const Sent &sent, const PushItem &item, const Outgoing &message);
    void noteIds(const std::vector<DeadLetter> &letters);
    void noteId(const QString &queue, const QString &messageId);
    //! Corrects info() by an answer that concerns the whole connection.
    void learn(Ability ability, const Error *error);
    void learnMoves(const Error &error);
    [[nodiscard]] std::shared_ptr<const HiddenSecrets> hidden() const { return m_link->credentials().hidden(); }

    std::shared_ptr<SqsLink> m_link;
    std::shared_ptr<SqsCatalogue> m_catalogue;
    BrokerInfo m_info;
    qint64 m_pageRows;
    QHash<QString, std::shared_ptr<SqsHold>> m_holds; //!< by queue
    QHash<qint64, std::shared_ptr<LetterReading>> m_readings; //!< by LetterCursor::offset
    QSet<QString>
        m_readAnyway; //!< queues of which the person accepted what a receive does (LetterQuery::whateverItDoes)
    qint64 m_lastReading = 0;
    //! Ids of messages that were there already: a FIFO queue that meets a deduplication id again answers with the old
    //! message's id and stores nothing (brokers-http.md section 2.5).
    QSet<QString> m_ids;
    std::deque<QString> m_idOrder; //!< the oldest goes first
};

} // namespace dlo::sqs
