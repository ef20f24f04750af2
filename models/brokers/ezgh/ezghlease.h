// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/ezgh/ezghpeeker.h"
#include "base/core/turns.h"

namespace dlo::ezgh {

/*! Reserves a letter by receiving it, and settles it by deleting it, once the user has confirmed those calls
   (brokers-http.md 1.6).

    The API has no call that makes a received message visible again: it returns by itself, after 20 seconds or more. So
   there is nothing to release, and all runs of a connection share one lease. A second one would take the messages that
   the first has received for another consumer's. */
class EzghLease final : public Lease
{
public:
    static constexpr qint64 reach = 100'000; //!< how many messages a search receives at most

    EzghLease(std::shared_ptr<EzghConnection> connection, std::shared_ptr<EzghPeeker> peeker)
        : m_ezgh(std::move(connection))
        , m_peeker(std::move(peeker))
    { }

    [[nodiscard]] static bool isAddressable(const DeadLetter &letter)
    {
        return !letter.messageId.isEmpty() && !letter.address.partitionId.isEmpty();
    }

    QCoro::Task<Result<Reservation>> reserve(DeadLetter letter) override;
    void release([[maybe_unused]] const DeadLetter &letter) override { }
    QCoro::Task<Result<RemoveReceipt>> settle(DeadLetter letter) override;

private:
    [[nodiscard]] bool isHeld(const QString &queueId, const QString &messageId);
    QCoro::Task<Result<Reservation>> hold(QString queueId, QString messageId);
    QCoro::Task<Result<qint64>> receiveMany(QString queueId, QString wanted, qint64 requests,
                                            std::chrono::seconds hidden);
    QCoro::Task<Result<size_t>> receive(QString queueId, QString wanted, std::chrono::seconds hidden);
    QCoro::Task<Result<Reservation>> notHeld(QString queueId, QString messageId);

    std::shared_ptr<EzghConnection> m_ezgh;
    std::shared_ptr<EzghPeeker> m_peeker;
    //! Of a message that was received and not deleted. Times are of the link's clock.
    struct Receipt
    {
        QString handle;
        std::chrono::milliseconds usableUntil;
        std::chrono::milliseconds visibleAt; //!< at the latest
    };
    QHash<std::pair<QString, QString>, Receipt> m_receipts; //!< by the ids of queue and message
    std::shared_ptr<Turns> m_searches = std::make_shared<Turns>();
    qint64 m_wanted = 0; //!< calls of reserve() that wait for a search
};

} // namespace dlo::ezgh
