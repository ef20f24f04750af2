// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "depth/depthpoint.h"
#include "depth/depthseries.h"
#include "session/depthestimate.h"
#include "session/groupcounts.h"
#include "session/queuecensus.h"

namespace dlo {

class Session;
struct Verdict;

/*! The number of dead letters per queue and consumer group. Where the broker reports it only per queue (no
    Ability::GroupDepth), counts the groups on request and records the counts over time. After an action, a
    DepthEstimate stands in for the broker's figure until that has caught up. GUI thread. */
class DeadLetterCounts final : public QObject
{
public:
    static constexpr std::chrono::minutes growthWindow{5};

    explicit DeadLetterCounts(Session &session);

    //! The newest figure there is; nothing when unknown.
    [[nodiscard]] std::optional<qint64> of(const QString &queue, const QString &group = {}) const;
    [[nodiscard]] std::optional<qint64> ofList() const; //!< how many the shown list should have
    //! ofList() rests on an estimate.
    [[nodiscard]] bool isListEstimated() const;
    //! A depth has contradicted the shown list since it was read. Remains true until the next read.
    [[nodiscard]] bool isListOutdated();
    //! The change over growthWindow; nothing when it was not sampled for that long.
    [[nodiscard]] std::optional<qint64> growth(const QString &queue, const QString &group = {}) const;
    //! The broker's own samples if it has any, otherwise the recorded counts. Null: neither.
    [[nodiscard]] const DepthSeries *history(const QString &queue, const QString &group) const;
    //! Actions that a depth may show already, although their results are not here yet.
    [[nodiscard]] qint64 actionsInFlight() const;

    void setBroker(Broker *broker); //!< null: none; forgets the history
    //! Counts the groups of \a queue (empty: of all queues) whose depth is unknown, at most once for each depth of
    //! the queue. Does nothing where reading messages has side effects.
    void countMissing(const QString &queue);
    [[nodiscard]] GroupCounts &counted() { return m_counted; } //!< for whoever has read or removed letters
    void takeCensus(const QString &queue, const QSet<LetterKey> &letters); //!< all dead letters of \a queue
    void noteAction(const Verdict &verdict); //!< call before the list shows its effect
    //! An unknown number of letters left or entered \a group (empty: all groups) of \a queue.
    void invalidate(const QString &queue, const QString &group = {});

private:
    [[nodiscard]] std::optional<qint64> reported(const QString &queue, const QString &group) const;
    //! The count according to the shown list; nothing unless that is complete and includes all of them.
    [[nodiscard]] std::optional<qint64> listed(const QString &queue, const QString &group) const;
    [[nodiscard]] DepthEstimate::Moment now() const;
    void change(const QString &queue, const QStringList &groups, void (DepthEstimate::*how)(DepthEstimate::Moment));
    void takeSample();
    void takeList();
    void record();

    Session &m_session;
    GroupCounts m_counted;
    QueueCensus m_census;
    QHash<QString, qint64> m_countedDepths; //!< by queue: its depth when it was last counted
    QHash<DepthKey, DepthSeries> m_history;
    QHash<DepthKey, DepthEstimate> m_estimates;
    EpochMs m_outdatedRead = -1; //!< LetterLoader::readAt() of an outdated list
    QTimer m_announcement; //!< one Session::dataChanged() for many changes of a run
};

} // namespace dlo
