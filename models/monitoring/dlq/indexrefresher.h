// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/dlq/dlqindex.h"
#include "monitoring/dlq/dlqreader.h"

#include <QDeadlineTimer>
#include <QTimer>

#include <map>

namespace dlo {

class HistoryStore;

/*! Compares the polled depths with the index, and gives the RequestScheduler a job for each DLQ that differs. Arrivals
    are read at once. Removals by others are found by reading everything, which waits until they are worth it. GUI
    thread. */
class IndexRefresher final : public QObject
{
    Q_OBJECT
public:
    using QueueTest = DlqIndex::QueueTest;

    //! \a isUpdating: whether the history of a queue is about to change anyway.
    IndexRefresher(IndexContext &context, HistoryStore &store, QueueTest isUpdating,
                   std::function<void(DlqRead)> receiver);

    void start();
    [[nodiscard]] bool isStarted() const { return m_isStarted; }
    void setPace(const DlqIndex::Pace &pace) { m_pace = pace; }
    void setMonitored(QueueTest isMonitored, QueueTest isCounted);
    void schedule(); //!< call it when \c isUpdating may have changed

    void noteListed(DlqRead &read); //!< sets DlqRead::coveredDepth
    void noteAction(const Verdict &verdict);
    void noteRecords(const QString &queue, qint64 count, bool isRewritten); //!< see DepthReader::requestRead()
    void invalidate(const QString &queue); //!< has it read again, where that is allowed
    void checkNewest(); //!< see DlqIndex::checkNewest()
    void require(const QString &queue); //!< see DlqIndex::require()
    void readOnce(const QString &queue); //!< with the user's consent

    [[nodiscard]] bool isEnabled(const QString &queue) const;
    [[nodiscard]] bool isScanning(const QString &queue) const { return dlqOf(queue).isScanning; }
    [[nodiscard]] bool isUnverified(const QString &queue) const { return dlqOf(queue).needsCheck; }
    [[nodiscard]] DlqIndex::State state(const QString &queue) const;
    [[nodiscard]] bool mayHaveShrunk(const QString &queue) const;
    [[nodiscard]] bool isPending(const QString &queue) const; //!< a read is waiting or under way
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
        std::unique_ptr<ScheduledJob> job;
        std::optional<qint64> depth;
        std::optional<qint64> comparedDepth;
        std::optional<qint64> readDepth; //!< the index has all arrivals up to this depth
        std::optional<qint64> wholeDepth; //!< everything was read at this depth, so a difference is accepted
        std::optional<qint64> newRecords; //!< of a log, since the last depth
        std::optional<Scope> failedScope; //!< of the last read
        std::optional<EpochMs> differsSince;
        qint64 highestDepth = 0; //!< since everything was read
        qint64 unseen = 0; //!< counted by the depth, but not readable
        quint64 countedInPoll = 0; //!< DepthSampler::asked(), like the next
        quint64 readInPoll = 0;
        EpochMs countedAt = 0; //!< the earliest time that \c depth can be from
        EpochMs requestedAt = 0; //!< of the latest need, comparable with DlqRead::startedAt
        QDeadlineTimer nextRead{0};
        QDeadlineTimer nextReadOfAll{0};
        bool hasNewDepth = false;
        bool needsCheck = false; //!< as many may have arrived as left while nobody was polling
        bool needsNewest = false;
        bool needsAll = false;
        bool needsHandled = true;
        bool hasShrunk = false;
        bool isRequired = false;
        bool hasConsent = false;
        bool isScanning = false;

        void request(Scope scope);
        void setCurrent();
        [[nodiscard]] bool isOutdated() const { return needsCheck || needsNewest || needsAll; }
    };

    struct NextRead
    {
        Scope scope = Scope::All;
        QDeadlineTimer at{0};
        ScheduledJob::Priority priority = ScheduledJob::Priority::Backlog;
    };

    [[nodiscard]] const Dlq &dlqOf(const QString &queue) const;
    [[nodiscard]] bool isMonitored(const QString &queue) const { return m_isMonitored && m_isMonitored(queue); }
    [[nodiscard]] bool isCounted(const QString &queue) const { return m_isCounted && m_isCounted(queue); }
    [[nodiscard]] bool isRequired(const QString &queue) const;
    [[nodiscard]] bool canContinue() const;
    [[nodiscard]] bool isToldOfRecords(const QString &queue) const;
    void onLoaded();
    void onDepths();
    void dropDeleted(const QSet<QString> &polled);
    void compare(const QString &queue, Dlq &dlq);
    void compareRemovals(const QString &queue, Dlq &dlq, const FailureHistory &history);
    void recordEmpty(const QString &queue, const Dlq &dlq);
    [[nodiscard]] std::optional<NextRead> nextRead(const QString &queue, const Dlq &dlq) const;
    void plan();
    [[nodiscard]] DlqReader readerFor(const QString &queue, const Dlq &dlq, Scope scope) const;
    QCoro::Task<> scan(QString queue);

    IndexContext &m_context;
    HistoryStore &m_store;
    QueueTest m_isUpdating;
    QueueTest m_isMonitored;
    QueueTest m_isCounted;
    std::function<void(DlqRead)> m_receiver;
    DlqIndex::Pace m_pace;
    std::map<QString, Dlq> m_dlqs;
    QTimer m_soon;
    EpochMs m_polledAt = 0;
    bool m_isStarted = false;
};

} // namespace dlo
