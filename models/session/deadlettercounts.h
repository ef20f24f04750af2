// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthpoint.h"
#include "monitoring/depth/depthseries.h"
#include "monitoring/depth/depthestimate.h"

#include <QHash>
#include <QObject>
#include <QTimer>

namespace dlo {

class Session;
struct Verdict;

/*! The number of dead letters per queue and consumer group. Where the broker reports it only per queue (no
    Ability::GroupDepth), takes the groups from the DlqIndex and records them over time. After an action, a
    DepthEstimate stands in for the broker's figure until that has caught up. GUI thread. */
class DeadLetterCounts final : public QObject
{
    Q_OBJECT
public:
    explicit DeadLetterCounts(Session &session);

    //! The newest figure there is; nothing when unknown.
    [[nodiscard]] std::optional<qint64> of(const QString &queue, const QString &group = {}) const;
    [[nodiscard]] std::optional<qint64> ofList() const; //!< how many the shown list should have
    //! ofList() rests on an estimate.
    [[nodiscard]] bool isListEstimated() const;
    //! A depth has contradicted the shown list since it was read. Remains true until the next read.
    [[nodiscard]] bool isListOutdated();
    //! The broker's own samples if it has any, otherwise the recorded counts. Null: neither.
    [[nodiscard]] const DepthSeries *history(const QString &queue, const QString &group) const;
    void reset(); //!< for another broker
    //! Has the index count the groups of \a queue (empty: of all queues) whose depth is unknown.
    void countMissing(const QString &queue);

    void noteAction(const Verdict &verdict); //!< call before the list shows its effect
    //! An unknown number of letters left or entered \a group (empty: all groups) of \a queue.
    void invalidate(const QString &queue, const QString &group = {});

Q_SIGNALS:
    void changed();

private:
    [[nodiscard]] std::optional<qint64> reported(const QString &queue, const QString &group) const;
    //! The count according to the shown list; nothing unless that is complete and includes all of them.
    [[nodiscard]] std::optional<qint64> listed(const QString &queue, const QString &group) const;
    [[nodiscard]] DepthEstimate::Moment now() const;
    void change(const QString &queue, const QStringList &groups, void (DepthEstimate::*how)(DepthEstimate::Moment));
    void takeSample();
    void takeList();
    void takeIndex(const QString &queue);
    void record();

    Session &m_session;
    QHash<QString, EpochMs> m_wholeReads; //!< DlqIndex::wholeReadAt(), by queue

    QHash<DepthKey, DepthSeries> m_history;
    QHash<DepthKey, DepthEstimate> m_estimates;
    EpochMs m_outdatedRead = -1; //!< LetterLoader::readAt() of an outdated list
    QTimer m_announcement; //!< one changed() for many changes of a run
};

} // namespace dlo
