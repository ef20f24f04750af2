// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "brokers/queuepoller.h"
#include "base/core/requestscheduler.h"
#include "monitoring/depth/depthpoint.h"

#include <QHash>
#include <QSet>

namespace dlo {

class Session;

/*! The queues and consumer groups of a connection. A refresh that fails keeps what was read before.
    GUI thread. */
class QueueCatalogue final : public QObject
{
    Q_OBJECT
public:
    explicit QueueCatalogue(Session &session);

    void setBroker(Broker *broker); //!< null: none; drops the responses that are pending
    void refresh(); //!< queues, groups and depths
    //! After an action: refresh() where that is cheap, else only the queues that actions have changed.
    void refreshChanged();
    //! Finds new and deleted queues of a broker with a QueuePoller, and the roles that a broker has not examined yet.
    //! Runs by itself every few minutes.
    void discover();
    void setDiscoveryInterval(std::chrono::milliseconds interval);
    void applyQueueOptions(); //!< the profile's DLQ marks or added queues changed
    void refreshGroups(); //!< unless such a request is in flight
    void retryFailed();
    [[nodiscard]] const std::vector<Queue> &queues() const { return m_queues; }
    [[nodiscard]] const std::vector<ConsumerGroup> &groups() const { return m_groups; }
    //! Its lag is a lower bound.
    [[nodiscard]] bool hasUnreadPartitions(const ConsumerGroup &group) const;
    [[nodiscard]] EpochMs readAt() const { return m_readAt; } //!< when queues were last read, 0: never
    //! It did not exist at some time since the connection was opened. It need not be listed yet.
    [[nodiscard]] bool isNew(const QString &queue) const { return m_lasting && !m_lasting->contains(queue); }
    [[nodiscard]] bool isReadingGroups() const { return m_groupsAnswered != m_groupsRead; }
    [[nodiscard]] const std::optional<Error> &groupsError() const { return m_groupsError; } //!< of the last reading
    [[nodiscard]] const std::optional<Error> &error() const { return m_queuesError ? m_queuesError : m_groupsError; }
    //! The depths that came with the two lists.
    [[nodiscard]] const QHash<DepthKey, qint64> &depths() const { return m_depths; }
    //! What is listed when \a queue is chosen: its dead-letter queue where it is a live one that has one, else itself.
    [[nodiscard]] QString listedFor(const QString &queue) const;

Q_SIGNALS:
    void changed();
    void responded(const std::optional<dlo::Error> &failure); //!< before changed(), which a failure lacks

private:
    enum class Extent : std::uint8_t
    {
        All,
        New
    };
    [[nodiscard]] bool canAsk() const;
    [[nodiscard]] bool hasQueueList() const;
    void scheduleDiscovery();
    QCoro::Task<void> readQueues(Extent extent = Extent::All);
    QCoro::Task<void> readChanged();
    QCoro::Task<void> readGroups();
    void publish(std::optional<Error> &lastError, const Error *error);

    Session &m_session;
    Broker *m_broker = nullptr;
    std::vector<Queue> m_queues;
    std::vector<ConsumerGroup> m_groups;
    QHash<DepthKey, qint64> m_depths;
    std::optional<QSet<QString>> m_lasting; //!< the queues that every complete listing had
    QSet<QString> m_changed; //!< by actions, since refreshChanged()
    ScheduledJob m_discovery;
    std::chrono::milliseconds m_discoveryInterval = QueuePoller::discoveryInterval;
    qsizetype m_unexamined = 0; //!< queues whose role the broker has yet to look up
    std::optional<Error> m_queuesError;
    std::optional<Error> m_groupsError;
    EpochMs m_readAt = 0;
    quint64 m_queuesRead = 0; //!< only the newest reading counts
    quint64 m_groupsRead = 0;
    quint64 m_groupsAnswered = 0;
};

} // namespace dlo
