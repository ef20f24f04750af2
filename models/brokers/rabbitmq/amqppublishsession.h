// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/amqpcodec.h"
#include "brokers/rabbitmq/amqppublisher.h"
#include "brokers/rabbitmq/amqpworker.h"

#include <QSet>

namespace dlo::rabbitmq {

/*! The worker's side of AmqpPublisher. A channel error does not say which message caused it, so a message of a kind
    that the broker has not yet accepted is sent alone. The others are pipelined. */
class AmqpPublishSession final : public AmqpSession
{
public:
    AmqpPublishSession(AmqpSettings settings, AmqpControl &control);

    Result<void> prepare(); //!< opens the connection and the channel, unless they are open
    //! Only queues it: serve() sends.
    void publish(const Publication &publication, AmqpWorker::Reply<void> reply);

    void serve() override;
    void sleep() override;
    void finish() override;

private:
    struct Outgoing
    {
        QByteArray exchange;
        QByteArray routingKey;
        QByteArray body;
        EncodedProperties properties;
        QByteArray kind; //!< what the broker could close the channel for
        AmqpWorker::Reply<void> reply;
        std::stop_token withdrawal;
        std::optional<Error> returned = std::nullopt;
        bool isDoubtful = false; //!< a return may have been for this one
    };

    void onEvent(const AmqpEvent &event) override;
    void onChannelClosed(quint16 channel, const Error &error) override;
    void onDisconnected(const Error &error) override;

    bool withdrawNext();
    bool sendNext();
    void confirm(quint64 sequence, bool multiple, bool isAccepted);
    void noteReturn(const AmqpEvent &event);
    void failInFlight(Error error, bool mayHaveHappened);
    void failWaiting(const Error &error);

    AmqpConnection m_connection;
    std::deque<Outgoing> m_waiting;
    std::map<quint64, Outgoing> m_inFlight;
    QSet<QByteArray> m_acceptedKinds;
    std::optional<QString> m_alarm;
    QDeadlineTimer m_confirmDue;
    quint64 m_sequence = 0;
    quint16 m_channel = 0;
    bool m_isAbandoned = false; //!< has publishes that timed out, and stays open only to learn when the alarm ends
};

} // namespace dlo::rabbitmq
