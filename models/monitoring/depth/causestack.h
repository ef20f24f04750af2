// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/failurehistory.h"

#include <QMap>
#include <QSet>

#include <array>
#include <functional>

namespace dlo {

//! The failure causes that have a band of their own in the chart, and their shares of the depth. A value; any thread.
class CauseStack
{
public:
    static constexpr size_t maxCauses = 10;
    using Depths = std::array<qint64, maxCauses>; //!< in the order of causes()

    struct Cause
    {
        CauseHistory history = {};
        QString queue = {}; //!< one of the queues in which it occurs
        size_t rank = 0; //!< 0 for the one that matters most
        int look = -1; //!< see CauseColours

        //! 0 if none of its messages has a time.
        [[nodiscard]] EpochMs began() const { return history.arrivals.empty() ? 0 : history.arrivals.front(); }
    };

    //! Which causes matter. The sets have their keys.
    struct Preference
    {
        EpochMs since = 0; //!< messages that left earlier add nothing to a cause's size
        QSet<QByteArray> decided = {}; //!< these come after the other causes that have messages
        QSet<QByteArray> shown = {}; //!< so far
    };

    CauseStack() = default;
    //! Of the causes that need a decision, and then of the others, it takes the largest and the most recent.
    CauseStack(const QMap<DepthKey, SharedFailureHistory> &histories, const Preference &preference);

    [[nodiscard]] const std::vector<Cause> &causes() const { return m_causes; } //!< oldest first
    [[nodiscard]] QByteArrayList rankedKeys() const;
    void setLooks(const QList<int> &looks); //!< in the order of rankedKeys()
    [[nodiscard]] const CauseHistory &all() const { return m_all; } //!< with the causes that have no band
    [[nodiscard]] EpochMs readAt() const { return m_readAt; }
    [[nodiscard]] EpochMs lastFailure() const { return m_all.arrivals.empty() ? 0 : m_all.arrivals.back(); }
    //! At a time when the DLQs held \a total messages, \a doubtful of them among those of CauseHistory::doubtfulAt().
    //! The sum never exceeds \a total.
    [[nodiscard]] Depths depthsAt(EpochMs time, qint64 total, qint64 doubtful) const;
    /*! Adds to \a depths the messages without a time that \a count gives for each cause, but no more than \a available
        in all. Returns how many that is, with those of the causes that have no band. */
    qint64 addUntimed(Depths &depths, const std::function<qint64(const CauseHistory &)> &count, qint64 available) const;
    /*! How far back a chart must reach to show when the causes began. An old beginning is left out if it would squeeze
        a large recent rise into the last few pixels. */
    [[nodiscard]] EpochMs onsetAge(EpochMs now) const;

private:
    std::vector<Cause> m_causes;
    CauseHistory m_all;
    EpochMs m_readAt = 0;
};

} // namespace dlo
