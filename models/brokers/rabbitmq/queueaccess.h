// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/lease.h"
#include "brokers/rabbitmq/queuepass.h"
#include "base/core/turns.h"

#include <QTimer>

#include <map>

namespace dlo::rabbitmq {

struct Snapshot
{
    std::vector<SeenMessage> messages = {};
    std::optional<int> deliveryLimit = std::nullopt;
    qint64 unseen = 0;
    ReadReport report = {};
    quint64 settlements = 0; //!< how many there had been on this queue when it was taken
    bool isPartial = false; //!< it ends with PassRead::until
};

struct PassRead
{
    QueueFacts facts = {};
    //! A classic queue is read only up to this message. A partial read would reorder a quorum queue.
    std::optional<RowId> until = std::nullopt;
    //! May be called with the messages while they are being given back. The result has the rest of the snapshot.
    std::function<void(Snapshot)> onTaken = {};
    //! Called before each further step with the messages so far. Returns whether it wants to be called again.
    std::function<bool(Snapshot)> onProgress = {};
    //! Receives the messages of each step in place of the result, and returns the bytes that it has kept in all. It is
    //! not used over HTTP, or if a lease has already started the pass.
    std::function<QCoro::Task<qint64>(Snapshot)> consume = {};
    std::stop_token stop = {}; //!< cancels the read between two steps
};

//! The identity of one lease, and the latest pass that it used on each queue.
struct Claimant
{
    QHash<QString, std::shared_ptr<QueuePass>> passes = {};

    [[nodiscard]] bool isLost() const;
    //! Once it isLost(): the error of a broken connection, or else LeaseLost.
    [[nodiscard]] Result<Reservation> loss() const;
};

//! Starts and ends the passes over one queue, one at a time, and shares each among readers and leases. GUI thread.
class QueueAccess : public std::enable_shared_from_this<QueueAccess>
{
public:
    QueueAccess(std::shared_ptr<PassContext> context, QString queue);

    void acceptRisks() { m_guard.acceptRisks(); }
    //! Afterwards nothing is held, unless a lease uses the pass.
    QCoro::Task<Result<Snapshot>> read(PassRead request);
    //! For a preview: the refusal that an action would meet on a connection that may write.
    QCoro::Task<Result<void>> check();
    //! \a row is in a snapshot, so an earlier settlement under that id was of another message.
    void noteListed(const QString &row, quint64 settlements);

    QCoro::Task<Result<Reservation>> reserve(std::shared_ptr<Claimant> claimant, RowId id);
    QCoro::Task<Result<RemoveReceipt>> settle(std::shared_ptr<Claimant> claimant, RowId id);
    //! Publishes \a copies and settles the reserved \a rows in one transaction.
    QCoro::Task<Result<RefusedCopies>> transact(std::shared_ptr<Claimant> claimant, std::vector<Publication> copies,
                                                QStringList rows);
    [[nodiscard]] std::optional<TransactionalSender::Place> placeOf(const Claimant *claimant, const QString &row) const;
    void release(const Claimant *claimant, const QString &row);
    void releaseAll(const Claimant *claimant);

    [[nodiscard]] qint64 heldCount() const { return m_pass ? m_pass->held() : 0; }
    QCoro::Task<> giveBack();
    void close();

private:
    struct Reserved
    {
        const Claimant *claimant = nullptr;
        qsizetype index = 0;
        bool settling = false;
    };
    struct Settled
    {
        quint64 number = 0;
        bool isCertain = true;
    };

    QCoro::Task<Result<PassTerms>> examine(QueueFacts facts, PassGuard::Purpose purpose);
    QCoro::Task<Result<void>> beginPass(std::optional<QueueFacts> facts, PassGuard::Purpose purpose);
    QCoro::Task<> endPass();
    QCoro::Task<> keepOrder();
    QCoro::Task<> endIfIdle();
    QCoro::Task<Result<Snapshot>> readInTurn(PassRead request);
    QCoro::Task<Result<void>> takeAll(std::shared_ptr<QueuePass> pass, PassRead request);
    [[nodiscard]] Snapshot snapshotOf(const QueuePass &pass) const;
    QCoro::Task<Result<Snapshot>> readOverHttp(QueueFacts facts);
    QCoro::Task<Result<Snapshot>> getOverHttp(PassTerms terms, qint64 count);
    [[nodiscard]] qsizetype identicalAhead(RowId id) const;
    [[nodiscard]] std::optional<Result<Reservation>> reserveAtOnce(Claimant &claimant, const RowId &id);
    QCoro::Task<Result<Reservation>> search(std::shared_ptr<Claimant> claimant, RowId id, quint64 request);
    QCoro::Task<Result<void>> recount(std::shared_ptr<QueuePass> pass);
    QCoro::Task<Result<Reservation>> confirmGone(std::shared_ptr<QueuePass> pass);
    QCoro::Task<qint64> countHeldByOthers(qint64 accounted, qint64 removed, bool hasConsumers);
    QCoro::Task<bool> pauseForStatistics();
    [[nodiscard]] bool isInterrupted() const { return m_interruptions > 0 || m_context->isClosed(); }
    void noteSettled(const QString &row, bool isCertain);
    void startIdleTimer();

    std::shared_ptr<PassContext> m_context;
    QString m_queue;
    PassGuard m_guard;
    std::shared_ptr<Turns> m_turns = std::make_shared<Turns>();
    std::shared_ptr<QueuePass> m_pass;
    QHash<QString, Reserved> m_reserved; //!< by row id, in m_pass
    //! By row id. Without it, settling a row again would remove an identical message.
    QHash<QString, Settled> m_settled;
    quint64 m_settlements = 0;
    std::optional<Result<Reservation>> m_absence; //!< what confirmGone() found in m_pass
    QDeadlineTimer m_absenceExpiry;
    quint64 m_requests = 0; //!< numbers the reservations that need a search
    quint64 m_countedRequests = 0; //!< those that were made before the latest recount() began
    quint64 m_failedRequests = 0; //!< those that were waiting at m_linkError
    Error m_linkError;
    QTimer m_idle;
    int m_interruptions = 0;
    bool m_awaitedStatistics = false;
};

//! The QueueAccess of each queue of a connection, which its readers and leases share. GUI thread.
class QueueAccesses
{
public:
    explicit QueueAccesses(std::shared_ptr<PassServices> services)
        : m_context(std::make_shared<PassContext>(std::move(services)))
    { }

    [[nodiscard]] const std::shared_ptr<PassContext> &context() const { return m_context; }
    [[nodiscard]] std::shared_ptr<QueueAccess> of(const QString &queue);
    [[nodiscard]] std::vector<std::shared_ptr<QueueAccess>> all() const;
    //! Ends every pass, after renewing the messages that would not survive it.
    QCoro::Task<Unreleased> giveBack();
    //! Pending and later calls are Cancelled at once. The caller keeps this object alive.
    void close();

private:
    std::shared_ptr<PassContext> m_context;
    std::map<QString, std::shared_ptr<QueueAccess>> m_queues;
};

} // namespace dlo::rabbitmq
