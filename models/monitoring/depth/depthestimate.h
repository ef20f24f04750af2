// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <optional>
#include <vector>

namespace dlo {

/*! The depth of a queue or group while the broker's samples may predate the program's own changes to it. Such a sample
    only bounds the depth: it is too high by at most the number of messages removed since. Pure. */
class DepthEstimate
{
public:
    struct Moment
    {
        quint64 poll = 0; //!< DepthSampler::asked()
        EpochMs at = 0;
    };

    //! \a count: the depth before the first change, if known.
    explicit DepthEstimate(std::optional<qint64> count = std::nullopt)
        : m_count(count)
    { }

    [[nodiscard]] std::optional<qint64> count() const { return m_count; } //!< empty: unknown
    //! The last sample reflects every change, so the estimate is no longer needed.
    [[nodiscard]] bool isSettled() const { return m_changes.empty() && !m_expectsRemovals; }

    void remove(Moment now); //!< one message was removed
    void mayHaveRemoved(Moment now); //!< one removal has an unknown outcome
    void invalidate(Moment now); //!< an unknown number of messages changed, as in a purge
    void setCounted(Moment now, qint64 count); //!< the result of a complete read
    //! \a asOf: the poll, and the earliest time that its value can date from. \a depth is empty if it has no value.
    //! It may already show up to \a inFlight removals that will be reported later.
    void addSample(Moment asOf, std::optional<qint64> depth, qint64 inFlight = 0);

private:
    struct Change
    {
        Moment moment = {};
        qint64 removed = 0; //!< at most
        bool isUnbounded = false;
    };
    Change &changeAt(Moment now);

    std::optional<qint64> m_count;
    std::optional<int> m_sinceZero; //!< samples since one was 0, after the last change
    qint64 m_beforeInvalidation = 0;
    bool m_expectsRemovals = false;
    std::vector<Change> m_changes; //!< that samples may not reflect yet; one entry for each poll interval
};

} // namespace dlo
