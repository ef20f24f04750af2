// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/deliverybudget.h"
#include "brokers/sqs/sqscatalogue.h"

namespace dlo::sqs {

/*! Keeps receives from moving the messages of a queue that has a redrive policy of its own. It does nothing for other
    queues. GUI thread. The owner keeps it alive during a call. */
class SqsReceiveGuard
{
public:
    SqsReceiveGuard(std::shared_ptr<SqsCatalogue> catalogue, const QString &queue,
                    std::shared_ptr<DeliveryStore> store);

    //! Before the first receive. Rejected "reading-moves-letters", or an error of the store or the catalogue.
    QCoro::Task<Result<void>> begin(QueueFacts facts, ReceivePurpose purpose);
    [[nodiscard]] bool isActive() const { return m_limit.has_value(); }
    //! \a count: the highest receive count of a batch. \a isRepeat: a visibility timeout expired during the pass,
    //! which then has to end if the budget is spent.
    QCoro::Task<Result<void>> noteReceived(int count, bool isRepeat);
    //! Before a read continues whose messages were released, and will be received again.
    [[nodiscard]] Result<void> mayRepeat() const;
    //! A read has seen every message, and \a count is the highest.
    QCoro::Task<> noteComplete(int count);
    QCoro::Task<> noteMoved(QString queue, qint64 count);

private:
    QCoro::Task<Result<int>> countOnArrival(QString queue);

    std::shared_ptr<SqsCatalogue> m_catalogue;
    std::shared_ptr<DeliveryStore> m_store;
    DeliveryBudget m_budget;
    std::optional<int> m_limit;
};

} // namespace dlo::sqs
