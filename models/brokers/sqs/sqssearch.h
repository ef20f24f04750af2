// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sqs/sqsdrain.h"

namespace dlo::sqs {

//! Receives from one queue until it has the messages that are to be deleted. Concurrent callers share one search.
//! GUI thread; made by std::make_shared.
class SqsSearch : public std::enable_shared_from_this<SqsSearch>
{
public:
    SqsSearch(const std::shared_ptr<SqsLink> &link, const std::shared_ptr<SqsCatalogue> &catalogue,
              const QString &queue, const std::shared_ptr<DeliveryStore> &deliveries);

    [[nodiscard]] const std::shared_ptr<SqsHold> &hold() const { return m_hold; }

    //! A receipt handle; empty: long polls did not deliver the message, and the counts leave no room for it.
    using Found = Result<std::optional<QString>>;
    /*! Reserves the message, see SqsHold::reserve(). Errors of its requests, and Conflict, with the counts of the
       broker as serverText: "held-by-another" (somebody has received messages and not deleted them, and it may be among
       these), "delayed", "behind-its-group" (others of its FIFO group come first), "not-received" (messages lie there
       that could not be received), "in-flight-limit", "receive-response-lost". */
    [[nodiscard]] QCoro::Task<Found> find(QString rowId);

private:
    struct Wanted
    {
        QString rowId = {};
        Wakeup found = {};
        Found result = {};
    };
    void serve();
    QCoro::Task<> run();
    [[nodiscard]] QCoro::Task<Found> sweep();
    [[nodiscard]] Found judge(const SqsDrain::End &end) const;

    std::shared_ptr<SqsHold> m_hold;
    std::vector<std::shared_ptr<Wanted>> m_wanted;
    bool m_running = false;
};

} // namespace dlo::sqs
