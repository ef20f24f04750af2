// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sqs/sqscatalogue.h"
#include "brokers/sqs/sqswire.h"
#include "core/turns.h"

#include <QDeadlineTimer>
#include <QHash>
#include <QSet>

#include <map>
#include <memory>
#include <vector>

namespace dlo::sqs {

/*! What this program has received of one queue and not yet given back (brokers-http.md section 2.4).

    SQS has no way to look at a message but to receive it, which hides it from everybody for a while and raises its
   receive count for good. To see or find all, what was received must stay hidden while more is received, or the same
   ones come again and again. So a reading of the list and a search for a message to delete share what they hold; it is
   given back when they have ended, after Patience::linger when nobody goes on with what was begun, and by the broker
   itself when the visibility time-out ends (also when this program dies). Giving back is one batch for ten messages.

    GUI thread; made by std::make_shared: what runs keeps it alive. */
class SqsHold : public std::enable_shared_from_this<SqsHold>
{
public:
    SqsHold(std::shared_ptr<SqsLink> link, std::shared_ptr<SqsCatalogue> catalogue, QString queue);

    [[nodiscard]] const QString &queue() const { return m_queue; }
    //! One at a time receives.
    [[nodiscard]] const std::shared_ptr<Turns> &turns() const { return m_turns; }

    //! Reads the queue's attributes and sets by how many lie there how long they are hidden. Errors as
    //! SqsCatalogue::facts(). In one's turn.
    [[nodiscard]] QCoro::Task<Result<QueueFacts>> begin();
    //! What came of one receive.
    struct Catch
    {
        qsizetype messages = 0;
        qsizetype fresh = 0; //!< not held before
        qsizetype unmet = 0; //!< of these: nor come round again because their time was up
    };
    //! In one's turn, after begin().
    [[nodiscard]] QCoro::Task<Result<Catch>> receive(std::chrono::seconds wait);
    //! How long what is received now stays hidden.
    [[nodiscard]] std::chrono::seconds visibility() const { return m_visibility; }

    //! What is held and can still be acted on, in the order in which it came, from number \a from on; \a next becomes
    //! the number after the last.
    [[nodiscard]] std::vector<const Received *> held(quint64 from, quint64 *next) const;

    struct Found
    {
        bool gone = false; //!< certainly not there any more
        QString handle = {};
    };
    /*! Gets a handle of the message, with which it can be deleted within some seconds; it is reserved then: not given
       back until release(). Errors of what it asks, and Conflict, with the counts of the broker as serverText:
       "held-by-another" (somebody has received messages and not deleted them, and it may be among these), "delayed",
       "behind-its-group" (others of its FIFO group come first), "not-received" (messages lie there that could not be
       received), "not-found-in-time".
     */
    [[nodiscard]] QCoro::Task<Result<Found>> find(QString rowId);
    //! The handle that find() gave is used up: the message is or may be deleted, or the broker refused it.
    void forget(const QString &rowId);
    void release(const QString &rowId);

    //! Gives back all that is held and not reserved.
    [[nodiscard]] QCoro::Task<> giveBack();
    //! The same after a while, unless somebody uses this meanwhile or has something reserved.
    void giveBackLater();

private:
    struct Held
    {
        Received message = {};
        QDeadlineTimer until = {};
        quint64 number = 0;
    };
    struct Wanted
    {
        QString rowId = {};
        Wakeup found = {};
        Result<Found> result = Found{};
    };
    [[nodiscard]] std::optional<QString> take(const QString &rowId);
    //! In flight because of us.
    [[nodiscard]] qint64 ours() const;
    [[nodiscard]] QCoro::Task<> extend(QString rowId);
    void serve();
    void settle(const Result<Found> &result);
    [[nodiscard]] static QCoro::Task<> search(std::shared_ptr<SqsHold> self);
    [[nodiscard]] static QCoro::Task<Result<Found>> sweep(std::shared_ptr<SqsHold> self);
    [[nodiscard]] QCoro::Task<Result<Found>> judge();
    [[nodiscard]] static QCoro::Task<> giveBackAfter(std::shared_ptr<SqsHold> self, quint64 use);
    [[nodiscard]] static QCoro::Task<> giveBatch(std::shared_ptr<SqsHold> self, std::vector<QString> handles);

    std::shared_ptr<SqsLink> m_link;
    std::shared_ptr<SqsCatalogue> m_catalogue;
    QString m_queue;
    QueueFacts m_facts;
    std::chrono::seconds m_visibility{30};
    std::shared_ptr<Turns> m_turns = std::make_shared<Turns>();
    QHash<QString, Held> m_held; //!< by row id
    QSet<QString> m_reserved; //!< row ids
    std::map<quint64, QString> m_order; //!< row ids of what is held, as it came
    quint64 m_received = 0;
    quint64 m_uses = 0;
    std::vector<std::shared_ptr<Wanted>> m_wanted;
    bool m_searching = false;
};

} // namespace dlo::sqs
