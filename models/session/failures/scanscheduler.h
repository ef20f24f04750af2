// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/failures/backgroundread.h"
#include "session/failuresurvey.h"

#include <QDeadlineTimer>
#include <QTimer>

namespace dlo {

class HistoryStore;
struct Verdict;

//! Compares the polled depths with the histories, and decides which DLQ is read in the background when. GUI thread.
class ScanScheduler final : public QObject
{
    Q_OBJECT
public:
    using QueueTest = std::function<bool(const QString &)>;

    //! \a isUpdating: whether the history of a queue is about to change anyway.
    ScanScheduler(Session &session, HistoryStore &store, QueueTest isUpdating, std::function<void(DlqRead)> receiver);

    void start();
    void setPace(const FailureSurvey::Pace &pace) { m_pace = pace; }
    void setMonitored(QueueTest isMonitored);
    void schedule(); //!< call it when \c isUpdating may have changed
    void noteListed(const DlqRead &read);
    void invalidate(const QString &queue); //!< has it read again, where that is allowed

    [[nodiscard]] bool isEnabled(const QString &queue) const { return m_isStarted || isMonitored(queue); }
    [[nodiscard]] bool isScanning(const QString &queue) const { return m_scanning.contains(queue); }
    [[nodiscard]] FailureSurvey::State state(const QString &queue) const;
    [[nodiscard]] bool mayHaveShrunk(const QString &queue) const;
    [[nodiscard]] bool isIdle() const;

Q_SIGNALS:
    void stateChanged();

private:
    enum class Scope : std::uint8_t
    {
        Newest,
        All,
        Handled
    };
    struct Dlq
    {
        std::optional<qint64> depth;
        std::optional<qint64> comparedDepth;
        std::optional<qint64> readDepth; //!< when everything was last read; a difference that remains is accepted
        EpochMs countedAt = 0; //!< the earliest time that \c depth can be from
        EpochMs requestedAt = 0; //!< of the latest need, comparable with DlqRead::startedAt
        EpochMs readAllAt = 0;
        QDeadlineTimer nextRead{0};
        QDeadlineTimer nextReadOfAll{0};
        int failures = 0; //!< in a row
        bool hasNewDepth = false;
        bool needsNewest = false;
        bool needsAll = false;
        bool needsHandled = true;
        bool hasShrunk = false;

        void request(Scope scope);
        [[nodiscard]] bool isOutdated() const { return needsNewest || needsAll; }
    };

    [[nodiscard]] bool isMonitored(const QString &queue) const { return m_isMonitored && m_isMonitored(queue); }
    [[nodiscard]] bool canScan() const;
    [[nodiscard]] bool mustYield(const QString &queue) const;
    void onDepths();
    void onAction(const Verdict &verdict);
    void compare(const QString &queue, Dlq &dlq);
    void recordEmpty(const QString &queue, const Dlq &dlq);
    [[nodiscard]] std::optional<std::pair<Scope, QDeadlineTimer>> nextScan(const QString &queue, const Dlq &dlq) const;
    void dispatch();
    QCoro::Task<> scan(QString queue, Scope scope);
    void pauseAfter(std::chrono::milliseconds duration, double cost, bool isFirstRead);

    Session &m_session;
    HistoryStore &m_store;
    QueueTest m_isUpdating;
    QueueTest m_isMonitored;
    std::function<void(DlqRead)> m_receiver;
    FailureSurvey::Pace m_pace;
    QHash<QString, Dlq> m_dlqs;
    QSet<QString> m_scanning;
    QDeadlineTimer m_pause{0}; //!< of the whole connection
    QTimer m_timer;
    EpochMs m_polledAt = 0;
    double m_initialBudget = 5; //!< in BackgroundRead::Outcome::cost; until it is used up, first reads need no pause
    bool m_isStarted = false;
};

} // namespace dlo
