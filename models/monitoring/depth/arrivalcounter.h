// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <optional>
#include <vector>

namespace dlo {

/*! Counts the dead letters that have certainly arrived in one queue or group.

    Between two counts, arrivals are at least the change in depth plus what this program removed. But a count may be
    late, may jump back to an older value, and may show a removal before its response is here. So a count is compared
    only with those that are certainly older, and a removal is added only if it certainly lies between them. Pure. */
class ArrivalCounter
{
public:
    struct Count
    {
        qint64 depth = 0;
        EpochMs earliest = 0; //!< the depth dates from some time between this and \c at
        EpochMs at = 0;
        bool isActing = false; //!< actions are in flight, so the depth may show removals that are reported later
    };
    struct Arrivals
    {
        qint64 count = 0; //!< that no earlier result included
        qint64 late = 0; //!< of those, how many came at some time after \c lateSince and are certain only now
        EpochMs lateSince = 0;
        bool mayBeMore = false; //!< a later count will tell
    };

    void noteRemoved(EpochMs at, qint64 letters);
    //! The first count has no arrivals. Nor has one that is more than \a gapLimit after the last, or before it.
    Arrivals add(const Count &count, EpochMs gapLimit);
    void interrupt() { m_last.reset(); } //!< the next count is a first one

private:
    struct Removal
    {
        EpochMs at = 0;
        qint64 total = 0;
    };
    //! What a count proves about each later one: total arrivals >= offset + depth + total removals.
    struct Baseline
    {
        EpochMs at = 0;
        qint64 offset = 0;
        qint64 arrived = 0;
        bool isProvisional = false; //!< actions have been in flight ever since, and each removal lowers the offset
    };
    void restart(const Count &count);
    void adopt(const Baseline &baseline);
    void advanceTo(const Count &count);

    std::vector<Removal> m_removals; //!< that a count may not show yet
    std::vector<Baseline> m_recent; //!< a count may still be older than these
    std::optional<qint64> m_offset; //!< the best of the adopted baselines
    std::optional<qint64> m_provisionalOffset;
    std::optional<EpochMs> m_last;
    qint64 m_lastLevel = 0; //!< depth + m_removed
    qint64 m_removed = 0;
    qint64 m_removedAndShown = 0;
    qint64 m_arrived = 0;
    qint64 m_arrivedAndShown = 0;
    EpochMs m_certainAt = 0; //!< of the last result without mayBeMore
};

} // namespace dlo
