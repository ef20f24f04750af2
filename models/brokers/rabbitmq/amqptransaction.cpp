// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/amqptransaction.h"

#include "brokers/lease.h"
#include "brokers/rabbitmq/amqpcodec.h"
#include "brokers/rabbitmq/amqperrors.h"
#include "brokers/rabbitmq/amqpfields.h"

namespace dlo::rabbitmq {

AmqpTransaction::AmqpTransaction(quint16 channel, std::vector<Publication> copies,
                                 AmqpWorker::Reply<RefusedCopies> reply)
    : m_channel(channel)
    , m_copies(std::move(copies))
    , m_reply(std::move(reply))
{ }

Result<void> AmqpTransaction::writeCopies(AmqpConnection &connection)
{
    for (const Publication &copy : m_copies) {
        auto written = encodeProperties(copy.message.headers).and_then([&](const EncodedProperties &properties) {
            m_redriveIds.push_back(redriveIdOf(*properties.get()).toByteArray());
            return connection.publish(m_channel, copy.exchange.toUtf8(), copy.routingKey.toUtf8(), properties.get(),
                                      copy.message.body);
        });
        if (!written)
            return written;
        if (copy.withdrawal.stop_requested())
            return fail(withdrawnError());
    }
    return m_reply.beginWrite() ? Result<void>() : fail(closedError());
}

bool AmqpTransaction::write(AmqpConnection &connection, const std::vector<quint64> &deliveryTags)
{
    auto written = writeCopies(connection);
    for (auto tag = deliveryTags.begin(); written && tag != deliveryTags.end(); ++tag) {
        amqp_basic_ack_t ack{.delivery_tag = *tag, .multiple = 0};
        written = connection.send(m_channel, AMQP_BASIC_ACK_METHOD, &ack);
    }
    if (!written) {
        amqp_tx_rollback_t rollback{};
        std::ignore = connection.send(m_channel, AMQP_TX_ROLLBACK_METHOD, &rollback); // fails only if it is closed
        m_reply(fail(written.error()));
        return false;
    }
    amqp_tx_commit_t commit{};
    written = connection.send(m_channel, AMQP_TX_COMMIT_METHOD, &commit);
    if (!written)
        noteClosed(written.error());
    m_deadline.setRemainingTime(connection.timeout());
    return written.has_value();
}

void AmqpTransaction::noteReturn(const AmqpEvent &event)
{
    const auto &method = event.as<amqp_basic_return_t>();
    const Error error
        = amqpError(ErrorKind::Rejected, amqperror::unroutable, QString::fromUtf8(fields::viewOf(method.reply_text)));
    ++m_returns;
    for (std::size_t index = 0; index < m_copies.size(); ++index) {
        if (m_redriveIds[index] == redriveIdOf(*event.properties) && m_copies[index].message.body == event.body
            && m_returned.try_emplace(index, error).second)
            return;
    }
}

void AmqpTransaction::noteCommitted()
{
    if (m_returns == m_returned.size())
        m_reply(std::move(m_returned));
    else
        noteClosed({});
}

void AmqpTransaction::noteClosed(Error error)
{
    // The broker checks these as each copy arrives, and then ignores the commit. It does not say which copy it was.
    if (error.code == amqperror::accessRefused || error.code == amqperror::notFound
        || error.code == amqperror::bodyTooLarge)
        return m_reply(fail(leaseLostError()));
    if (m_returns > 0)
        error = amqpError(ErrorKind::Rejected, amqperror::unroutable);
    error.mayHaveHappened = true;
    m_reply(fail(error));
}

} // namespace dlo::rabbitmq
