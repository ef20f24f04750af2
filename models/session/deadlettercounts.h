// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "depth/depthpoint.h"
#include "depth/depthseries.h"
#include "session/groupcounts.h"
#include "session/queuecensus.h"

namespace dlo {

class Session;

/*! The number of dead letters per queue and consumer group. Where the broker reports it only per queue (no
    Ability::GroupDepth), counts the groups on request and records the counts over time. GUI thread. */
class DeadLetterCounts final : public QObject
{
public:
    static constexpr std::chrono::minutes growthWindow{5};

    explicit DeadLetterCounts(Session &session);

    //! The newest figure there is; nothing when unknown.
    [[nodiscard]] std::optional<qint64> of(const QString &queue, const QString &group = {}) const;
    [[nodiscard]] std::optional<qint64> ofList() const; //!< how many the shown list should have
    //! The change over growthWindow; nothing when it was not sampled for that long.
    [[nodiscard]] std::optional<qint64> growth(const QString &queue, const QString &group = {}) const;
    //! The broker's own samples if it has any, otherwise the recorded counts. Null: neither.
    [[nodiscard]] const DepthSeries *history(const QString &queue, const QString &group) const;

    void setBroker(Broker *broker); //!< null: none; forgets the history
    //! Counts the groups of \a queue (empty: of all queues) whose depth is unknown, at most once for each depth of
    //! the queue. Does nothing where reading messages has side effects.
    void countMissing(const QString &queue);
    [[nodiscard]] GroupCounts &counted() { return m_counted; } //!< for whoever has read or removed letters

private:
    void record();

    Session &m_session;
    GroupCounts m_counted;
    QueueCensus m_census;
    QHash<QString, qint64> m_countedDepths; //!< by queue: its depth when it was last counted
    QHash<DepthKey, DepthSeries> m_history;
};

} // namespace dlo
