// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/failurehistory.h"
#include "monitoring/dlq/indexcontext.h"
#include "journal/verdict.h"

#include <QHash>
#include <QObject>
#include <QSet>

#include <chrono>
#include <functional>

namespace dlo {

class HistoryStore;
class IndexDepthReader;
class IndexRefresher;
class ListClassifier;
class RemovalLog;
struct DlqRead;

//! The other consumer groups that have a dead letter of the same message.
struct SiblingGroups
{
    QStringList groups = {}; //!< sorted
    bool complete = false; //!< there are no others
};

/*! What a connection knows of the messages in its DLQs: ID, source, group, time and cause, from its reads, its lists
    and the journal. It is stored between runs, and may be out of date, so it never proves that a message is absent.
    After start(), it reads changed DLQs in the background, unless reading counts as a delivery. GUI thread. */
class DlqIndex final : public QObject
{
    Q_OBJECT
public:
    using QueueTest = std::function<bool(const QString &queue)>;

    enum class State : std::uint8_t
    {
        Pending, //!< a read is waiting or under way
        Current,
        NeedsConsent, //!< unread or out of date, and reading counts as a delivery
        Unreadable,
    };

    struct Pace
    {
        std::chrono::milliseconds ofAQueue
            = std::chrono::seconds(30); //!< between reads of all of it; longer if it is large or audited
        std::chrono::milliseconds longestPause = std::chrono::minutes(2); //!< between the reads of a connection
        std::chrono::milliseconds refresh = std::chrono::minutes(10); //!< of a queue whose depth is unchanged
    };

    explicit DlqIndex(IndexSources sources);
    ~DlqIndex() override;

    void setBroker(Broker *broker, const IndexedConnection &connection); //!< null: none; what is known stays
    void start();
    void setPace(const Pace &pace);
    //! The queues that alerts depend on. They are also read before start() and during a run. Those
    //! among them that are counted by group are read without the usual limit.
    void setMonitored(QueueTest isMonitored, QueueTest isCounted = {});
    //! Has \a queue brought up to date soon, for its counts by group.
    void require(const QString &queue);
    void checkNewest(); //!< for arrivals that no depth shows, because as many have left
    //! The DLQs with messages that are unread or out of date, where reading needs the user's consent.
    [[nodiscard]] QStringList changedQueues() const;
    void readChanged(); //!< once, with that consent

    void noteAction(const Verdict &verdict);
    void proceed(); //!< with what has waited for the list of queues or for healthy samples
    void noteSamplesChanged(const QString &queue);
    void reclassify(); //!< the decoders or the failure mapping have changed
    //! Asked before each read. Messages that are indexed already lack the results until retest().
    void setKindTests(std::function<KindTests()> tests) { m_context.kindTests = std::move(tests); }
    void retest(const QString &queue);
    //! The index may not read \a queue itself, and it is short enough for a search to keep its messages for
    //! addMessages().
    [[nodiscard]] bool wantsMessages(const QString &queue) const;
    //! The result of a read that began at \a startedAt. \a letters may have repeats.
    QCoro::Task<> addMessages(QString queue, std::vector<LetterEntry> letters, EpochMs startedAt, bool isWhole);

    //! The latest, in any state. Null: never read. An empty queue name stands for all that were read.
    [[nodiscard]] SharedFailureHistory history(const DepthKey &key) const;
    [[nodiscard]] State state(const QString &queue) const;
    //! Of \a queue and its consumer groups, those that have a history.
    [[nodiscard]] QList<DepthKey> keys(const QString &queue) const;
    //! Empty unless the index has exactly the \a queueDepth messages of the queue.
    [[nodiscard]] std::optional<qint64> groupCount(const DepthKey &key, std::optional<qint64> queueDepth) const;
    [[nodiscard]] EpochMs wholeReadAt(const QString &queue) const; //!< when all of it was last read; 0: never
    [[nodiscard]] SiblingGroups siblings(const LetterKey &letter, std::optional<qint64> queueDepth) const;
    //! SiblingGroups::groups without those of the list, for any thread. Null: the list has all, or there are none.
    [[nodiscard]] std::function<QStringList(const LetterKey &)> unlistedSiblings() const;
    //! Messages that its history shows as present may have left.
    [[nodiscard]] bool mayHaveShrunk(const QString &queue) const;
    [[nodiscard]] bool isIdle() const; //!< no work is waiting or under way

    //! \a observer gets the messages of each read that has side effects, so that it need not read them again.
    void setReadObserver(std::function<void(const std::vector<LetterEntry> &)> observer)
    {
        m_context.readObserver = std::move(observer);
    }

Q_SIGNALS:
    void changed(const QString &queue); //!< its state, or the history of the queue or of one of its groups

private:
    void addRead(DlqRead read);
    void addListed(DlqRead read);
    void offerDepthReader();
    void sampleNext();
    void announce(const QStringList &updated);
    [[nodiscard]] bool awaitsSamples(const QString &queue) const;
    [[nodiscard]] bool isUpdating(const QString &queue) const;

    IndexContext m_context;
    std::unique_ptr<HistoryStore> m_store;
    std::unique_ptr<ListClassifier> m_list;
    std::unique_ptr<RemovalLog> m_removals;
    std::unique_ptr<IndexRefresher> m_refresher;
    std::shared_ptr<IndexDepthReader> m_depthReader; //!< of the current broker
    MaskRules m_masks; //!< that the causes were masked with
    QHash<QString, State> m_announced;
    QSet<QString> m_actedOn; //!< queues whose history lacks the latest action
    QStringList m_unsampled; //!< listed queues that need healthy samples; the first is being sampled
};

} // namespace dlo
