// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "depth/depthtally.h"

#include <QCoroTask>
#include <QObject>

#include <functional>
#include <map>

namespace dlo {

class Session;

/*! The depths of consumer groups that the broker does not count. It lists a group's dead letters when the queue has
    changed, and otherwise once a minute. One list at a time, and a long one less often. GUI thread. */
class GroupDepthCounter : public QObject
{
    Q_OBJECT
public:
    GroupDepthCounter(Session &session, std::function<EpochMs()> clock);

    //! After each poll. \a wanted: for each group, the reading of its queue.
    void update(const DepthPoll &poll, const std::map<DepthKey, DepthReading> &wanted);
    [[nodiscard]] bool isIdle() const { return !m_isCounting; }

Q_SIGNALS:
    void counted(const dlo::DepthPoll &poll, const dlo::DepthReading &reading); //!< without a depth if that failed
    //! The next count has to wait. \a depth is the previous one, or that of the queue if it is lower.
    void postponed(const dlo::DepthKey &key, qint64 depth);

private:
    struct Group
    {
        std::optional<qint64> depth;
        std::optional<qint64> queueDepth;
        EpochMs countedAt = 0;
        EpochMs pause = 0; //!< after that
        bool isOutdated = true;
        bool isDue = false; //!< until its count has ended
    };
    QCoro::Task<> countDue();

    Session &m_session;
    std::function<EpochMs()> m_clock;
    std::map<DepthKey, Group> m_groups;
    bool m_isCounting = false;
};

} // namespace dlo
