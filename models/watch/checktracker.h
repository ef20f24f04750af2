// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "watch/repeatcheck.h"

#include <QHash>

#include <map>
#include <vector>

namespace dlo {

/*! Works out which redrives a reading of a DLQ has checked. A reading counts for a redrive only if it began after all
    its messages to that queue were known, and left no gap since they were sent. Pure. */
class CheckTracker
{
public:
    //! One message was sent. \a hasId: the broker reported an ID by which it can be recognised.
    void add(RedriveId redrive, const QString &queue, EpochMs sentAt, bool hasId);
    //! One message needs no more checks.
    void remove(RedriveId redrive, const QString &queue);
    //! How many were added so far. Take it when a reading begins, for finish().
    [[nodiscard]] quint64 added() const { return m_added; }
    //! The redrives whose check time has changed.
    [[nodiscard]] std::vector<RepeatCheck> finish(const DlqReading &reading, quint64 addedBefore);

    //! When the first message went to each queue. Empty: the redrive is not tracked.
    [[nodiscard]] QHash<QString, EpochMs> queuesOf(RedriveId redrive) const;
    //! Possible, Incomplete or Untraceable.
    [[nodiscard]] CheckState stateOf(RedriveId redrive) const;

private:
    struct Queue
    {
        qsizetype messages = 0;
        EpochMs firstSentAt = 0;
        quint64 lastAdded = 0;
        std::optional<EpochMs> checkedAt = std::nullopt;
        bool hasGap = false;
    };
    struct Redrive
    {
        QHash<QString, Queue> queues = {};
        std::optional<EpochMs> reportedAt = std::nullopt;
        bool isTraceable = true;

        [[nodiscard]] std::optional<EpochMs> checkedAt() const;
    };

    std::map<RedriveId, Redrive> m_redrives;
    quint64 m_added = 0;
};

} // namespace dlo
