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
   given back when they have ended or are dropped, after Patience::linger when nobody goes on with what was begun, and
   by the broker itself when the visibility time-out ends (also when this program dies). Giving back is one batch for
   ten messages.

    GUI thread; made by std::make_shared: what runs keeps it alive. */
class SqsHold : public std::enable_shared_from_this<SqsHold>
{
public:
    SqsHold(std::shared_ptr<SqsLink> link, std::shared_ptr<SqsCatalogue> catalogue, QString queue);

    [[nodiscard]] const QString &queue() const { return m_queue; }
    //! As of the last begin().
    [[nodiscard]] const QueueFacts &facts() const { return m_facts; }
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

    //! In flight because of this program.
    [[nodiscard]] qint64 heldCount() const;

    /*! The receipt handle of a held message, with which it can be deleted within some seconds. The message is then not
       given back until release(). Empty: it is not held, or not for long enough. */
    [[nodiscard]] std::optional<QString> reserve(const QString &rowId);
    //! The same, but first extends a visibility time-out that is about to end.
    [[nodiscard]] QCoro::Task<std::optional<QString>> reserveOrExtend(QString rowId);
    //! The handle is used up: the message is or may be deleted, or the broker refused it.
    void forget(const QString &rowId);
    void release(const QString &rowId);
    void releaseAll() { m_reserved.clear(); }

    void addReader() { ++m_readers; }
    void removeReader();

    //! Gives back all that is held and not reserved. Also waits for earlier calls.
    [[nodiscard]] QCoro::Task<> giveBack();
    //! The same after Patience::linger, unless somebody uses this meanwhile or has something reserved.
    void giveBackLater() { giveBackAfter(m_link->patience().linger); }
    //! Like giveBackLater(), but without the delay if no reader is open.
    void giveBackSoon();

private:
    struct Held
    {
        Received message = {};
        QDeadlineTimer until = {};
        quint64 number = 0;
    };
    QCoro::Task<> giveBackAfter(std::chrono::milliseconds delay);
    [[nodiscard]] static QCoro::Task<> giveBatch(std::shared_ptr<SqsHold> self, std::vector<QString> handles);

    std::shared_ptr<SqsLink> m_link;
    std::shared_ptr<SqsCatalogue> m_catalogue;
    QString m_queue;
    QueueFacts m_facts;
    std::chrono::seconds m_visibility{30};
    std::shared_ptr<Turns> m_turns = std::make_shared<Turns>();
    std::shared_ptr<Turns> m_returns = std::make_shared<Turns>(); //!< of giveBack()
    QHash<QString, Held> m_held; //!< by row id
    QSet<QString> m_reserved; //!< row ids
    std::map<quint64, QString> m_order; //!< row ids of what is held, as it came
    quint64 m_received = 0;
    quint64 m_uses = 0;
    int m_readers = 0;
};

} // namespace dlo::sqs
