// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "depth/depthpoint.h"
#include "depth/depthseries.h"
#include "session/queuecensus.h"

#include <QHash>
#include <QObject>

namespace dlo {

class Session;

/*! DLQ depth per consumer group on brokers that report it only per queue (no Ability::GroupDepth): counts it on
   request and records the counts over time. GUI thread. */
class GroupMonitor final : public QObject
{
    Q_OBJECT
public:
    explicit GroupMonitor(Session &session);

    void setBroker(Broker *broker); //!< null: none; forgets everything
    //! Counts the groups of \a queue (empty: of all queues) whose depth is unknown, at most once for each depth of
    //! the queue. Does nothing where reading messages has side effects.
    void countMissing(const QString &queue);
    //! The broker's own samples if it has any, otherwise the recorded counts. Null: neither.
    [[nodiscard]] const DepthSeries *history(const QString &queue, const QString &group) const;

Q_SIGNALS:
    void counted(const QString &queue, const QSet<dlo::LetterKey> &letters);

private:
    void record();

    Session &m_session;
    QueueCensus m_census;
    QHash<QString, qint64> m_countedDepths; //!< by queue: its depth when it was last counted
    QHash<DepthKey, DepthSeries> m_history;
};

} // namespace dlo
