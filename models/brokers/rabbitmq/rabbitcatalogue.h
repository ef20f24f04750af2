// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/deptharchive.h"
#include "brokers/endpointoptions.h"
#include "brokers/rabbitmq/amqpholder.h"
#include "brokers/rabbitmq/rabbitmanagement.h"
#include "base/core/turns.h"

#include <QDeadlineTimer>

#include <functional>
#include <memory>

namespace dlo::rabbitmq {

//! The queues of a vhost, their roles and their depths. GUI thread; made by std::make_shared.
class RabbitCatalogue : public DepthArchive, public std::enable_shared_from_this<RabbitCatalogue>
{
public:
    //! A passive declare, on a connection that holds no messages.
    using Counter = std::function<QCoro::Task<Result<QueueCounts>>(QString queue)>;

    //! Null: no management API. Only the user's queues are listed then, and only marked ones are DLQs.
    void setManagement(std::shared_ptr<RabbitManagement> management);
    //! Empty: no AMQP, so the counts lag as the server's statistics do.
    void setCounter(Counter counter) { m_counter = std::move(counter); }
    //! Broker::addedQueues() and Broker::deadLetterMarks(); set them before each call below.
    void setUserQueues(const QStringList &added, const DeadLetterMarks &marks);

    //! Keep the result while a pass holds messages of \a queue, so that the pass is not mistaken for a consumer and
    //! its messages still count. Releasing it calls noteChanged().
    [[nodiscard]] std::shared_ptr<void> holding(const QString &queue);
    //! After a publish or purge: the statistics of \a queue are stale for a while.
    void noteChanged(const QString &queue);
    //! Only what this program removed explains a count below that of the statistics. The rest may be held.
    void noteRemoved(const QString &queue, qint64 messages);

    //! With \a only, the counts of the other queues are not corrected.
    QCoro::Task<Result<std::vector<Queue>>> queues(std::optional<QStringList> only = std::nullopt);
    QCoro::Task<Result<QueueRole>> role(QString queue);
    QCoro::Task<Result<bool>> mayDropFailures(QString name); //!< see Broker
    //! For its role, which may be some seconds old. Nothing if it cannot be read.
    QCoro::Task<std::optional<Queue>> cachedQueue(QString name);
    //! Of the DLQs. Bindings are read again only when the queues' settings change, or after five minutes.
    QCoro::Task<Result<std::vector<DepthReading>>> depth();
    QCoro::Task<Result<PastDepths>> pastDepths(QStringList queues, EpochMs from, EpochMs to) override;
    [[nodiscard]] bool isStream(const QString &queue) const { return m_streams.contains(queue); } //!< as last read
    [[nodiscard]] const std::vector<Queue> &lastQueues() const { return m_cached; }
    [[nodiscard]] const Topology &lastTopology() const { return m_topology; }

private:
    enum class Refresh : std::uint8_t
    {
        Everything,
        Roles, //!< the same, but a depth may be too high
        Counts,
    };
    struct Activity
    {
        int passes = 0;
        QDeadlineTimer stale = {};
        qint64 removed = 0;
    };
    QCoro::Task<Result<std::vector<Queue>>> read(Refresh refresh, std::optional<QStringList> only = std::nullopt);
    QCoro::Task<Result<std::vector<Queue>>> readUserQueues();
    QCoro::Task<Result<std::vector<QueueFacts>>> readFacts(Refresh refresh);
    QCoro::Task<std::vector<Queue>> classify(std::vector<QueueFacts> facts);
    QCoro::Task<Result<bool>> recount(QueueFacts *facts);
    QCoro::Task<> awaitStatistics(QueueFacts *facts, QDeadlineTimer deadline);
    [[nodiscard]] std::vector<size_t> toRecount(const std::vector<Queue> &queues, const std::vector<Queue> &ifIdle,
                                                Refresh refresh, const std::optional<QStringList> &only) const;
    void discountOwnPasses(std::vector<QueueFacts> &facts);
    QCoro::Task<bool> findReaders(std::vector<QueueFacts> *facts, const std::vector<Queue> *described,
                                  const std::vector<Queue> *ifIdle);
    [[nodiscard]] bool isHeld(const QString &queue) const;
    [[nodiscard]] bool isStale(const QString &queue) const;

    std::shared_ptr<RabbitManagement> m_management;
    Counter m_counter;
    QStringList m_added;
    DeadLetterMarks m_marks;
    QHash<QString, Activity> m_activity;
    QHash<QString, qint64> m_consumers; //!< the latest counts that none of our passes disturbed
    QSet<QString> m_streams;
    QHash<QString, std::optional<qint64>> m_losesAt; //!< the depth from which a queue does not keep new messages
    QSet<QString> m_withDrainedDlq; //!< queues that dead-letter only into queues with consumers
    Topology m_topology;
    size_t m_settingsHash = 0; //!< of the queues when m_topology was read
    QDeadlineTimer m_topologyExpiry;
    std::vector<Queue> m_cached;
    QDeadlineTimer m_cacheExpiry;
    QDeadlineTimer m_roleExpiry;
    std::shared_ptr<Turns> m_cacheTurns = std::make_shared<Turns>(); //!< concurrent lookups share one refresh
};

} // namespace dlo::rabbitmq
