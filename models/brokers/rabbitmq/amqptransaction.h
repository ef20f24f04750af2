// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/amqppublisher.h"
#include "brokers/rabbitmq/amqpworker.h"
#include "brokers/transactionalsender.h"

namespace dlo::rabbitmq {

//! The copies of one AmqpHolder::transact(), from their first frame to the broker's response. Worker thread.
class AmqpTransaction
{
public:
    AmqpTransaction(quint16 channel, std::vector<Publication> copies, AmqpWorker::Reply<RefusedCopies> reply);

    //! Does not wait for the response. False: it has failed, and the caller has its error.
    [[nodiscard]] bool write(AmqpConnection &connection, const std::vector<quint64> &deliveryTags);
    [[nodiscard]] quint16 channel() const { return m_channel; }
    [[nodiscard]] QDeadlineTimer deadline() const { return m_deadline; }

    void noteReturn(const AmqpEvent &event);
    void noteCommitted();
    void noteClosed(Error error);

private:
    Result<void> writeCopies(AmqpConnection &connection);

    quint16 m_channel;
    std::vector<Publication> m_copies;
    std::vector<QByteArray> m_redriveIds;
    AmqpWorker::Reply<RefusedCopies> m_reply;
    RefusedCopies m_returned;
    std::size_t m_returns = 0; //!< with those that match no copy
    QDeadlineTimer m_deadline;
};

} // namespace dlo::rabbitmq
