// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "depth/failurehistory.h"

#include <QHash>
#include <QObject>
#include <QSet>

#include <chrono>
#include <functional>

namespace dlo {

class HistoryStore;
class ListClassifier;
class RemovalLog;
class ScanScheduler;
class Session;
struct DlqRead;

/*! The FailureHistory of each DLQ of a connection. It always follows the list that the user has loaded. After start(),
    it also reads changed DLQs in the background, within a budget, unless reading counts as a delivery. GUI thread. */
class FailureSurvey final : public QObject
{
    Q_OBJECT
public:
    enum class State : std::uint8_t
    {
        Pending, //!< a read is waiting or under way
        Current,
        NeedsConsent, //!< unread or out of date, and reading counts as a delivery
        Unreadable,
    };

    struct Pace
    {
        std::chrono::milliseconds ofAQueue = std::chrono::seconds(30); //!< longer after a large or an audited read
        std::chrono::milliseconds longestPause = std::chrono::minutes(2); //!< between the reads of a connection
        std::chrono::milliseconds refresh = std::chrono::minutes(10); //!< of a monitored or an unreadable queue
    };

    explicit FailureSurvey(Session &session);
    ~FailureSurvey() override;

    void start();
    void setPace(const Pace &pace);
    //! The queues that alerts depend on. They are also read before start(), during a run, and while unchanged.
    void setMonitored(std::function<bool(const QString &queue)> isMonitored);

    //! The latest, in any state. Null: never read. An empty queue name stands for all that were read.
    [[nodiscard]] SharedFailureHistory history(const DepthKey &key) const;
    [[nodiscard]] State state(const QString &queue) const;
    //! Of \a queue and its consumer groups, those that have a history.
    [[nodiscard]] QList<DepthKey> keys(const QString &queue) const;
    //! Messages that its history shows as present may have left.
    [[nodiscard]] bool mayHaveShrunk(const QString &queue) const;
    [[nodiscard]] bool isIdle() const; //!< no work is waiting or under way

Q_SIGNALS:
    void changed(const QString &queue); //!< its state, or the history of the queue or of one of its groups

private:
    void addRead(DlqRead read);
    void addListed(DlqRead read);
    void onSamplesChanged(const QString &queue);
    void reclassify();
    void sampleNext();
    void proceed();
    void announce(const QStringList &updated);
    [[nodiscard]] bool awaitsSamples(const QString &queue) const;
    [[nodiscard]] bool isUpdating(const QString &queue) const;

    Session &m_session;
    std::unique_ptr<HistoryStore> m_store;
    std::unique_ptr<ListClassifier> m_list;
    std::unique_ptr<RemovalLog> m_removals;
    std::unique_ptr<ScanScheduler> m_scans;
    QHash<QString, State> m_announced;
    QSet<QString> m_actedOn; //!< queues whose history lacks the latest action
    QStringList m_unsampled; //!< listed queues that need healthy samples; the first is being sampled
};

} // namespace dlo
