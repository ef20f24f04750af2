// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/readreport.h"
#include "brokers/sqs/sqscatalogue.h"
#include "brokers/sqs/sqsreceiveguard.h"
#include "brokers/sqs/sqswire.h"
#include "base/core/turns.h"

#include <QDeadlineTimer>
#include <QHash>
#include <QSet>

#include <map>
#include <memory>
#include <vector>

namespace dlo::sqs {

/*! The messages of one queue that this program has received and not yet released (brokers-http.md section 2.4).

    SQS cannot peek. To reach every message, those already received must stay hidden, so their visibility timeout is
   extended while they are held. Readers and searches share them. They are released when the last user ends or is idle
   for Patience::linger, and by SQS itself if this program dies. Messages whose release is denied stay usable until
   their timeout expires.

    GUI thread; made by std::make_shared: what runs keeps it alive. */
class SqsHold : public std::enable_shared_from_this<SqsHold>
{
public:
    SqsHold(std::shared_ptr<SqsLink> link, std::shared_ptr<SqsCatalogue> catalogue, QString queue,
            std::shared_ptr<DeliveryStore> deliveries);

    [[nodiscard]] const QString &queue() const { return m_queue; }
    [[nodiscard]] const Patience &patience() const { return m_link->patience(); }
    //! As of the last begin().
    [[nodiscard]] const QueueFacts &facts() const { return m_facts; }
    //! One reader or search at a time receives.
    [[nodiscard]] const std::shared_ptr<Turns> &turns() const { return m_turns; }

    //! Reads the queue's attributes. Errors as SqsCatalogue::facts(). In one's turn.
    [[nodiscard]] QCoro::Task<Result<QueueFacts>> begin();
    //! Ask it after begin() and before receive().
    [[nodiscard]] SqsReceiveGuard &guard() { return m_guard; }
    [[nodiscard]] int highestReceiveCount() const; //!< of the held messages
    //! The queue's attributes now; facts() stays as it is.
    [[nodiscard]] QCoro::Task<Result<QueueFacts>> recount() { return m_catalogue->facts(m_queue); }

    //! The result of one receive.
    struct Catch
    {
        qsizetype messages = 0;
        qsizetype unmet = 0; //!< not received before, since begin()
    };
    /*! In one's turn, after begin(); calls may overlap. A FIFO receive whose response is lost is retried with its
       ReceiveRequestAttemptId. On a standard queue a new receive follows, and loss() tells of the lost one. */
    [[nodiscard]] QCoro::Task<Result<Catch>> receive(std::chrono::seconds wait);
    //! Whether a failed receive may still hide messages.
    enum class Loss : std::uint8_t
    {
        None,
        Possible, //!< SQS reported an internal error
        Likely, //!< no response from SQS arrived
    };
    [[nodiscard]] Loss loss() const;

    //! The first message from number \a from on, in the order of arrival, and advances \a from. Null: no more.
    [[nodiscard]] const Received *next(quint64 *from) const;
    [[nodiscard]] bool holds(const QString &rowId) const { return !m_held.value(rowId).until.hasExpired(); }
    //! Its FIFO group has begun a batch with a later message, which proves that it was deleted.
    [[nodiscard]] bool wasPassed(const DeadLetter &letter) const;
    //! In flight because of this program.
    [[nodiscard]] qint64 heldCount() const;
    //! heldCount() plus those that have expired since begin(), in constant time.
    [[nodiscard]] qint64 size() const { return m_held.size(); }

    /*! The receipt handle of a held message, with which it can be deleted within some seconds. The message is then not
       given back until release(). Empty: it is not held, or not for long enough. */
    [[nodiscard]] std::optional<QString> reserve(const QString &rowId);
    //! The same, but first extends a visibility time-out that is about to end.
    [[nodiscard]] QCoro::Task<std::optional<QString>> reserveOrExtend(QString rowId);
    //! The handle is used up: the message is or may be deleted, or the broker refused it.
    void forget(const QString &rowId);
    //! The queue was purged.
    void forgetAll();
    void release(const QString &rowId);

    //! Frees the payload and headers of a message that the only reader has passed on. It stays hidden and deletable.
    void discardContent(const QString &rowId);
    [[nodiscard]] bool hasDiscardedContent() const { return m_hasDiscarded; } //!< since giveBack()

    void addReader() { ++m_readers; }
    void removeReader();

    //! Gives back all that is held and not reserved. Also waits for earlier calls.
    [[nodiscard]] QCoro::Task<> giveBack();
    //! The same after Patience::linger, unless somebody uses this meanwhile or has something reserved.
    void giveBackLater();
    //! Cancels readers and searches, waits for their receives, and then gives back everything, reserved or not.
    [[nodiscard]] QCoro::Task<> stopAndGiveBack();
    //! Like giveBackLater(), but without the delay if no reader is open.
    void giveBackSoon();
    //! The messages that giveBack() failed to release since the last call and that are still hidden.
    [[nodiscard]] Unreleased takeUnreleased();

private:
    struct Held
    {
        Received message = {};
        QDeadlineTimer until = {};
        quint64 number = 0;
        bool releaseDenied = false; //!< since begin()
    };
    [[nodiscard]] qint64 depthFactor() const;
    [[nodiscard]] std::chrono::seconds visibility() const { return patience().visibility * depthFactor(); }
    void keep(Held held);
    void noteGroupFronts(const std::vector<Received> &batch);
    QCoro::Task<> keepHidden();
    [[nodiscard]] QCoro::Task<bool> extend(QStringList rowIds);
    QCoro::Task<> giveBackAfter(std::chrono::milliseconds delay);
    void noteUnreleased(Held held, const Error &error);

    std::shared_ptr<SqsLink> m_link;
    std::shared_ptr<SqsCatalogue> m_catalogue;
    QString m_queue;
    SqsReceiveGuard m_guard;
    QueueFacts m_facts;
    std::shared_ptr<Turns> m_turns = std::make_shared<Turns>();
    //! An extension must not overtake the release of the same message.
    std::shared_ptr<Turns> m_visibilityTurns = std::make_shared<Turns>();
    QHash<QString, Held> m_held; //!< by row id
    QSet<QString> m_reserved; //!< row ids
    QHash<QString, QString> m_groupFronts; //!< the sequence number that began each FIFO group's last batch
    std::map<quint64, QString> m_order; //!< row ids of what is held, as it came
    QHash<QString, QDeadlineTimer> m_unreleased; //!< by row id
    Error m_releaseError;
    QDeadlineTimer m_possibleLoss;
    QDeadlineTimer m_likelyLoss;
    quint64 m_received = 0;
    quint64 m_uses = 0;
    int m_readers = 0;
    int m_interruptions = 0;
    bool m_hasDiscarded = false;
    bool m_keepsHidden = false; //!< keepHidden() runs
    bool m_visibilityDenied = false; //!< since begin()
};

} // namespace dlo::sqs
