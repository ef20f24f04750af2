// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/failurehistory.h"

#include <QHash>
#include <QMap>

#include <array>

namespace dlo {

//! The failure causes that have a band of their own in the chart, and their shares of the depth. A value; any thread.
class CauseStack
{
public:
    static constexpr size_t maxCauses = 5;
    using Depths = std::array<qint64, maxCauses>; //!< in the order of causes()
    using Colours = QHash<QByteArray, int>; //!< by the key of a cause; see bandColour()

    struct Cause
    {
        CauseHistory history = {}; //!< has at least one arrival
        QString queue = {}; //!< one of the queues in which it occurs
        int colour = -1;

        [[nodiscard]] EpochMs began() const { return history.arrivals.front(); }
    };

    CauseStack() = default;
    //! Chooses the three largest causes and two recent ones. They keep their \a previous colours where possible.
    CauseStack(const QMap<DepthKey, SharedFailureHistory> &histories, const Colours &previous, EpochMs now);

    [[nodiscard]] const std::vector<Cause> &causes() const { return m_causes; } //!< oldest first
    [[nodiscard]] Colours colours() const;
    [[nodiscard]] EpochMs lastFailure() const { return m_lastFailure; } //!< of any cause
    //! Ends the bands where \a total shows that the DLQ was emptied after its messages were read.
    void endWhenEmptied(const DepthCurve &total);
    //! Their sum never exceeds the largest depth of \a total.
    [[nodiscard]] Depths depthsAt(const DepthPoint &total) const;
    /*! How far back a chart must reach to show when the causes began. An old beginning is left out if it would squeeze
        a large recent rise into the last few pixels. */
    [[nodiscard]] EpochMs onsetAge(EpochMs now) const;

private:
    void assignColours(const Colours &previous);

    std::vector<Cause> m_causes;
    EpochMs m_lastFailure = 0;
    EpochMs m_readAt = 0;
    std::optional<EpochMs> m_emptiedAt;
};

} // namespace dlo
