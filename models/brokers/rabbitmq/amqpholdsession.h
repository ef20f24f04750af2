// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/amqpholder.h"
#include "brokers/rabbitmq/amqptransaction.h"
#include "brokers/rabbitmq/amqpworker.h"

#include <QSet>

#include <list>
#include <map>
#include <set>

namespace dlo::rabbitmq {

//! The worker's side of AmqpHolder, which documents the calls.
class AmqpHoldSession final : public AmqpSession
{
public:
    using LossReport = std::function<void(const std::optional<Error> &)>;
    AmqpHoldSession(AmqpSettings settings, AmqpControl &control, LossReport reportLoss);

    Result<ServerFacts> open();
    void setTimeout(std::chrono::milliseconds timeout) { m_connection.setTimeout(timeout); }
    //! Only queues the request: answerCounts() sends all that are queued in one round trip.
    void counts(const QString &queue, AmqpWorker::Reply<QueueCounts> reply);
    void answerCounts();
    Result<void> checkWrite(const QString &exchange, const QStringList &routingKeys);
    Result<std::vector<Delivery>> take(const TakeRequest &request);
    //! Only queues it: serve() commits all that are queued.
    void acknowledge(DeliveryTag tag, AmqpWorker::Reply<void> reply);
    //! Does not wait for the response, so that other channels can be used meanwhile.
    void transact(std::vector<Publication> copies, const std::vector<DeliveryTag> &tags,
                  AmqpWorker::Reply<RefusedCopies> reply);
    [[nodiscard]] int frameLimit() const { return m_frameLimit; }
    Result<void> giveBack();

    void serve() override;
    void sleep() override;
    void finish() override;

private:
    struct Channel
    {
        quint16 number = 0;
        QString queue = {};
        //! DeliveryTag::number minus the broker's tag. Channel numbers are reused; a stale tag must match nothing.
        quint64 tagBase = 0;
        std::set<quint64> held = {};
        std::vector<Delivery> arrived = {}; //!< not yet returned by take()
        int commits = 0;
        QDeadlineTimer settled = {}; //!< see countCommit()
        bool isStream = false;
        bool keepsPlaces = false;
        bool isOpen = true;
        bool isConsuming = false;
        bool isTransactional = false;
    };
    struct Count
    {
        QString queue = {};
        QueueCounts counts = {}; //!< less what was taken since
        QDeadlineTimer validUntil = {};
    };
    struct Acknowledgement
    {
        DeliveryTag tag;
        AmqpWorker::Reply<void> reply;
    };

    void onEvent(const AmqpEvent &event) override;
    void onChannelClosed(quint16 number, const Error &error) override;
    void onDisconnected(const Error &error) override;

    Result<void> connect();
    Result<void> sendDeclare(const QString &queue);
    Result<QueueCounts> receiveDeclare();
    Result<QueueCounts> declare(const QString &queue);
    QHash<QString, QueueCounts> declareTogether(const QStringList &queues);
    Result<std::optional<qint64>> readyCount(const QString &queue);
    Result<std::optional<qint64>> countBefore(const TakeRequest &request);
    Result<Channel *> channelFor(const TakeRequest &request);
    Result<bool> consume(Channel &channel, const TakeRequest &request, std::optional<qint64> ready);
    Result<void> awaitDeliveries(Channel &channel, std::size_t wanted, bool isCounted);
    void commitAcknowledgements();
    void makeTransactional(Channel &channel);
    static void countCommit(Channel &channel);
    Result<void> commit(Channel &channel);
    void awaitTransaction(std::optional<quint16> channel = std::nullopt);
    void checkTransactionDeadline();
    Result<void> release(Channel &channel);
    Result<void> releaseInOrder();
    bool awaitReturn(const QString &queue, qint64 ready, std::optional<qint64> consumers = std::nullopt);
    void closeEmptyChannels();
    void checkQueues();
    void lose(const Error &error);
    Channel *findChannel(quint16 number);

    AmqpConnection m_connection;
    LossReport m_reportLoss;
    std::optional<Error> m_lost;
    std::list<Channel> m_channels; //!< oldest first
    std::vector<std::pair<QString, AmqpWorker::Reply<QueueCounts>>> m_countRequests;
    std::vector<Acknowledgement> m_acknowledgements;
    std::optional<AmqpTransaction> m_transaction; //!< waiting for its commit-ok
    std::optional<QString> m_alarm; //!< why the broker has blocked the connection
    int m_frameLimit = 0; //!< as negotiated
    QSet<QString> m_undeclarable;
    Count m_lastCount;
    std::map<QString, qint64> m_consumersBefore; //!< of each queue, at the first take()
    QDeadlineTimer m_nextQueueCheck;
    quint64 m_channelsOpened = 0;
    quint16 m_declareChannel = 0; //!< holds nothing, because a failed declare closes it
    bool m_nackIsFree = false;
};

} // namespace dlo::rabbitmq
