// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "brokers/ezgh/ezghlink.h"
#include "brokers/ezgh/ezghmessages.h"
#include "brokers/ezgh/ezghpacer.h"
#include "brokers/ezgh/ezghqueues.h"
#include "brokers/ezgh/ezghunlisted.h"
#include "core/turns.h"

#include <QPointer>

#include <memory>

namespace dlo::ezgh {

/*! EZGH Cloud Queues over HTTP (brokers-http.md section 1). What is documented is exact; what is inferred stands in
   EzghRoutes, and what of it could do harm is off until the person vouches for it.

    Reading is peeking: it changes nothing, is written down by the broker's audit, and is paced by Pacer; a 429 is
   waited out, a few times and not for long. Every call that names a queue takes its name, id or URL.

    Where ListQueues is denied or does not exist, queues go by their ids, see UnlistedQueues. */
class EzghClient final : public Broker
{
    Q_OBJECT
public:
    explicit EzghClient(const BrokerEndpoint &endpoint, EzghRoutes routes = {}, QObject *parent = nullptr);
    ~EzghClient() override;

    //! Error Tls ("tls-file").
    [[nodiscard]] Result<void> setTls(const TlsOptions &options);
    //! See EzghLink::setPatience().
    void setPatience(std::chrono::milliseconds patience) { m_link.setPatience(patience); }
    //! For tests. Members that are not set stay as they are.
    void setClock(Clock clock);

    QCoro::Task<Result<BrokerInfo>> probe() override;
    [[nodiscard]] const BrokerInfo &info() const override { return m_info; }
    QCoro::Task<Result<std::vector<Queue>>> queues() override;
    QCoro::Task<Result<std::vector<ConsumerGroup>>> groups() override;
    //! Without ListQueues this peeks; a queue in which no dead-lettered message is seen is Unknown.
    QCoro::Task<Result<QueueRole>> role(QString queue) override;
    //! Rejected "queue-url-other-server".
    [[nodiscard]] Result<QString> canonicalName(const QString &queue) const override;
    QCoro::Task<Result<LetterPage>> letters(LetterQuery query, LetterCursor cursor) override;
    QCoro::Task<Result<DeadLetter>> details(DeadLetter letter) override;
    QCoro::Task<Result<PushReceipt>> push(PushItem item) override;
    QCoro::Task<Result<void>> accepts(Destination to, qsizetype bytes) override;
    QCoro::Task<Result<bool>> reserve(DeadLetter letter) override;
    QCoro::Task<Result<RemoveReceipt>> remove(DeadLetter letter) override;
    QCoro::Task<Result<ReplayReceipt>> replay(DeadLetter letter, std::optional<Destination> to) override;
    QCoro::Task<Result<PurgeReceipt>> purge(QString queue, std::optional<QString> group) override;
    QCoro::Task<Result<MoveTask>> startMove(MoveRequest request) override;
    QCoro::Task<Result<MoveTask>> move(MoveTask task) override;
    QCoro::Task<Result<std::vector<MoveTask>>> moves(QString queue) override;
    QCoro::Task<Result<void>> setPolicy(QString queue, std::optional<RedrivePolicy> policy) override;
    QCoro::Task<std::optional<std::chrono::seconds>> dedupWindow(QString queue) override;
    QCoro::Task<Result<std::vector<DepthReading>>> depth() override;
    [[nodiscard]] Permission addressable(const DeadLetter &letter) const override;
    [[nodiscard]] PayloadCheck payloadCheck() const override;
    [[nodiscard]] QString curl(CurlOf what, const DeadLetter &letter) const override;
    void close() override;

private:
    using SharedDirectory = std::shared_ptr<const Directory>;

    // The calls of Broker, with the words of the server as they came. ezghclient.cpp:
    QCoro::Task<Result<BrokerInfo>> probeAsTold();
    QCoro::Task<Result<SharedDirectory>> readDirectory();
    //! As last read; read now when it never was. Empty for a credential that may not list.
    QCoro::Task<Result<SharedDirectory>> directory();
    //! The id of a queue; reads the list again for a name that is not in it. Error NotFound "unknown-queue".
    QCoro::Task<Result<QString>> idOf(QString queue);
    QCoro::Task<Result<std::vector<Queue>>> queuesAsTold();
    QCoro::Task<Result<QueueRole>> roleAsTold(QString queue);
    QCoro::Task<Result<std::vector<DepthReading>>> depthAsTold();
    QCoro::Task<Result<void>> setPolicyAsTold(QString queue, std::optional<RedrivePolicy> policy);
    // ezghclientletters.cpp:
    QCoro::Task<Result<LetterPage>> lettersAsTold(LetterQuery query, LetterCursor cursor);
    QCoro::Task<Result<LetterPage>> pageOfAll(LetterCursor cursor);
    QCoro::Task<Result<LetterPage>> pageOf(QString queueId, QString at, qint64 rows);
    QCoro::Task<Result<HttpResponse>> peek(QString queueId, QString at, qint64 rows);
    // ezghclientmoves.cpp:
    QCoro::Task<Result<MoveTask>> startMoveAsTold(MoveRequest request);
    QCoro::Task<Result<MoveTask>> moveAsTold(MoveTask task);
    QCoro::Task<Result<std::vector<MoveTask>>> movesAsTold(QString queue);
    QCoro::Task<Result<std::vector<MoveTask>>> listMoves(QString queueId);
    QCoro::Task<Result<MoveTask>> joinRunning(QString queueId, Error refusal);
    // ezghclientmessages.cpp:
    QCoro::Task<Result<PushReceipt>> pushAsTold(PushItem item);
    QCoro::Task<Result<PurgeReceipt>> purgeAsTold(QString queue, std::optional<QString> group);
    QCoro::Task<Result<bool>> reserveAsTold(DeadLetter letter);
    QCoro::Task<Result<RemoveReceipt>> removeAsTold(DeadLetter letter);
    [[nodiscard]] bool isHeld(const QString &queueId, const QString &messageId);
    QCoro::Task<Result<bool>> hold(QString queueId, QString messageId);
    QCoro::Task<Result<size_t>> receive(QString queueId, QString wanted);
    QCoro::Task<Result<bool>> notHeld(QString queueId, QString messageId);

    [[nodiscard]] bool isGone(const QPointer<EzghClient> &alive) const;
    //! \a error, of readDirectory(), means that this connection has to work without the list.
    [[nodiscard]] bool isUnlisted(const Error &error) const;
    //! The probe found that the server has no ListQueues.
    [[nodiscard]] bool lacksListRoute() const;
    //! Corrects info() by what an answer to a request for \a ability taught; \a error is null for a good one. Not for
    //! calls about one queue: rights are per queue (brokers-http.md 1.5).
    void learn(Ability ability, const Error *error);
    void setReason(Ability ability, Reason reason);

    EzghLink m_link;
    Pacer m_pacer;
    BrokerInfo m_info;
    SharedDirectory m_directory; //!< null: not read yet
    UnlistedQueues m_unlisted;
    //! Of a message that was received and not deleted. Times are of the link's clock.
    struct Receipt
    {
        QString handle;
        std::chrono::milliseconds usableUntil;
        std::chrono::milliseconds visibleAt; //!< at the latest
    };
    QHash<std::pair<QString, QString>, Receipt> m_receipts; //!< by the ids of queue and message
    std::shared_ptr<Turns> m_searches = std::make_shared<Turns>();
};

//! Of a call that Capabilities says this connection has not.
[[nodiscard]] inline Error noSuchCall()
{
    return {.kind = ErrorKind::RouteMissing, .code = QStringLiteral("not-in-this-version")};
}

} // namespace dlo::ezgh
