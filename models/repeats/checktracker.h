// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "repeats/repeatcheck.h"
#include "brokers/queueroles.h"

#include <QHash>
#include <QSet>

#include <functional>
#include <map>
#include <vector>

namespace dlo {

/*! Works out which redrives a reading of a DLQ has checked. A reading counts for a redrive only if it began after all
    its messages to that queue were known, and left no gap since they were sent. Pure. */
class CheckTracker
{
public:
    //! One message was sent. \a hasId: the broker reported an ID by which it can be recognised.
    //! \a origin: the DLQ that it came from.
    void add(RedriveId redrive, const QString &queue, EpochMs sentAt, bool hasId, const QString &origin = {});
    //! One message needs no more checks.
    void remove(RedriveId redrive, const QString &queue);
    //! How many were added so far. Take it when a reading begins, for finish().
    [[nodiscard]] quint64 added() const { return m_added; }
    //! The redrives whose check time has changed.
    [[nodiscard]] std::vector<RepeatCheck> finish(const DlqReading &reading, quint64 addedBefore);
    //! Whether a list would show a repeat failure of a message that went from a DLQ to a queue.
    using Coverage = std::function<bool(const QString &origin, const QString &queue)>;
    //! The same for a complete list whose read began at \a beganAt. \a unattributedAt: the newest failure in it that
    //! could be that of any message. It leaves the check of what was sent before it incomplete.
    [[nodiscard]] std::vector<RepeatCheck> finishList(EpochMs beganAt, const Coverage &covers,
                                                      std::optional<EpochMs> unattributedAt = std::nullopt);
    //! \a dlq, or any if it is empty, has hidden messages. An earlier check may have missed them, since counts lag.
    [[nodiscard]] std::vector<RepeatCheck> withdraw(const QString &dlq, const Capabilities &can,
                                                    const std::vector<dlo::Queue> &queues);

    //! Withdraws the checks that came so soon after sending that lagging counts may have hidden \a obstacles.
    [[nodiscard]] std::vector<RepeatCheck> withdraw(const CheckObstacles &obstacles) const;
    //! The other DLQs that must be empty for a list of \a dlq to be a check.
    [[nodiscard]] QStringList otherPlaces(const QString &dlq, const Capabilities &can,
                                          const std::vector<dlo::Queue> &queues) const;
    //! When the first message went to each queue. Empty: the redrive is not tracked.
    [[nodiscard]] QHash<QString, EpochMs> queuesOf(RedriveId redrive) const;
    //! Possible, Incomplete or Untraceable.
    [[nodiscard]] CheckState stateOf(RedriveId redrive) const;

private:
    struct Queue
    {
        qsizetype messages = 0;
        EpochMs firstSentAt = 0;
        EpochMs lastSentAt = 0;
        quint64 lastAdded = 0;
        QSet<QString> origins = {};
        std::optional<EpochMs> checkedAt = std::nullopt;
        bool hasGap = false;
        bool isInDoubt = false; //!< stays when the unattributed dead letter leaves the DLQ
    };
    struct Redrive
    {
        QHash<QString, Queue> queues = {};
        std::optional<EpochMs> reportedAt = std::nullopt;
        bool isTraceable = true;

        [[nodiscard]] std::optional<EpochMs> checkedAt() const;
    };

    [[nodiscard]] std::vector<RepeatCheck> takeChanged();

    std::map<RedriveId, Redrive> m_redrives;
    quint64 m_added = 0;
};

} // namespace dlo
