// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/passguard.h"
#include "brokers/rabbitmq/rescuer.h"

#include <QDeadlineTimer>
#include <QHash>

#include <map>

namespace dlo::rabbitmq {

struct SeenMessage
{
    QByteArray fingerprint = {};
    std::shared_ptr<const Delivery> delivery = {}; //!< null if the pass did not keep it
    bool renewed = false;
};

/*! Takes the messages of a classic or quorum queue in steps, and holds them until end(). Renews those near the
    delivery limit. One step(), recount() or end() at a time; the caller keeps the pass alive during a call. */
class QueuePass
{
public:
    QueuePass(std::shared_ptr<PassContext> context, PassTerms terms);

    //! Whether a step can bring a message not seen yet, or the renewed copy of \a wanted.
    [[nodiscard]] bool hasMore(const QByteArray &wanted = {}) const;
    //! Keeps the content of the messages while the pass has less than \a keepBytes.
    QCoro::Task<Result<void>> step(qint64 keepBytes);
    QCoro::Task<Result<void>> recount();
    //! A quorum queue puts returned messages behind those returned earlier, so ending now would rotate it.
    [[nodiscard]] bool wouldReorder() const;
    void markLost() { m_lost = true; }
    QCoro::Task<> end();

    //! The index of a held message, which is then not offered again until release(). Passes over \a ahead identical
    //! ones, as far as the queue has them.
    [[nodiscard]] std::optional<qsizetype> reserve(const QByteArray &fingerprint, qsizetype ahead);
    void release(qsizetype index);
    QCoro::Task<Result<void>> acknowledge(qsizetype index);
    //! AmqpHolder::transact()
    QCoro::Task<Result<RefusedCopies>> transact(std::vector<Publication> copies, std::vector<qsizetype> indexes);
    [[nodiscard]] TransactionalSender::Place placeOf(qsizetype index) const;
    [[nodiscard]] int frameLimit() const { return m_holder ? m_holder->amqp()->frameLimit() : 0; }

    [[nodiscard]] std::vector<SeenMessage> seen() const; //!< without those removed
    //! No lease may use the pass, so it need not remember its messages. Call it before the first step.
    void setExclusive() { m_isExclusive = true; }
    [[nodiscard]] bool isExclusive() const { return m_isExclusive; }
    //! Hands over the new messages of an exclusive pass. They stay held, but are no longer in seen().
    [[nodiscard]] std::vector<SeenMessage> drain();
    [[nodiscard]] qsizetype freeCount(const QByteArray &fingerprint) const { return m_free.value(fingerprint).size(); }
    [[nodiscard]] bool awaitsCopyOf(const QByteArray &fingerprint) const { return m_copies.contains(fingerprint); }
    [[nodiscard]] const PassTerms &terms() const { return m_terms; }
    [[nodiscard]] const RenewalReport &renewals() const { return m_rescuer.report(); }
    [[nodiscard]] bool isLost() const { return m_lost || (m_holder && m_holder->isLost()); }
    [[nodiscard]] std::optional<Error> linkError() const; //!< if that is why it isLost()
    [[nodiscard]] bool isOverdue() const { return m_due.hasExpired(); } //!< half the consumer timeout has passed
    [[nodiscard]] std::chrono::milliseconds timeLeft() const
    {
        return std::chrono::milliseconds(m_due.remainingTime());
    }
    [[nodiscard]] bool isAboutToTimeOut() const { return m_lastMoment.hasExpired(); }
    [[nodiscard]] bool stoppedAtLimit() const { return m_stoppedAtLimit; }
    [[nodiscard]] qint64 keptBytes() const { return m_keptBytes; }
    [[nodiscard]] qint64 present() const { return m_admitted - m_removed; } //!< held or renewed
    [[nodiscard]] qint64 held() const { return present() - m_copyCount; }
    [[nodiscard]] qint64 removed() const { return m_removed; }
    [[nodiscard]] qint64 untaken() const { return m_untaken; } //!< by the latest count

private:
    struct Entry
    {
        SeenMessage message = {};
        DeliveryTag tag = {};
        std::shared_ptr<Rescue> rescue = {};
        int deliveries = 0; //!< its key in m_heldByDeliveries; 0 with a rescue
        bool removed = false;
    };
    using Index = QHash<QByteArray, QList<qsizetype>>;

    [[nodiscard]] static std::optional<qsizetype> takeFirst(Index &index, const QByteArray &fingerprint);
    [[nodiscard]] qsizetype admit(const std::shared_ptr<const Delivery> &delivery, bool keep);
    QCoro::Task<> rescue(std::vector<qsizetype> endangered);
    QCoro::Task<> updateBudget(Rescues returned);
    void noteAcknowledged(qsizetype index);
    [[nodiscard]] Error withCause(const Error &error) const;
    void setCount(std::optional<QueueCounts> counts);

    std::shared_ptr<PassContext> m_context;
    PassTerms m_terms;
    std::optional<int> m_limit;
    Rescuer m_rescuer;
    Rescues m_open; //!< not renewed so far
    std::shared_ptr<Holder> m_holder; //!< from the first step to the end
    std::vector<Entry> m_entries;
    std::map<int, qint64> m_heldByDeliveries; //!< counts the held messages that need no rescue
    Index m_free;
    Index m_copies; //!< renewed entries, whose copies wait at the tail of the queue
    size_t m_drained = 0; //!< entries that drain() has kept for their renewed copies
    qint64 m_admitted = 0;
    qint64 m_copyCount = 0;
    qint64 m_untaken = 0;
    qint64 m_removed = 0;
    qint64 m_keptBytes = 0;
    int m_stepSize = 1;
    QDeadlineTimer m_due;
    QDeadlineTimer m_lastMoment;
    std::optional<Error> m_linkError; //!< after end()
    bool m_isExclusive = false;
    bool m_silent = false;
    bool m_amongReturned = false; //!< the latest delivery was not a first one
    bool m_stoppedAtLimit = false;
    bool m_lost = false;
};

} // namespace dlo::rabbitmq
