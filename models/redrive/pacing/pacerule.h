// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/redriveclock.h"
#include "redrive/redriveplan.h"

#include <span>

namespace dlo {

/*! The size and rate of a paced run's steps, by how many of their copies fail again. Pure.

    Steps triple until they reach the failure limit's share of the plan or half a minute of sending, so that a new
    outage costs no more than that. After a step above the limit, the run tries a small one at half the rate that got
    through. It pauses if nothing gets through, or if three steps in a row are above the limit. */
class PaceRule
{
public:
    using Time = RedriveClock::Time;
    static constexpr qsizetype firstSize = 10;

    enum class Decision : std::uint8_t
    {
        Continue,
        SlowDown,
        Pause,
    };
    struct Step
    {
        qint64 firstEntry = 0; //!< JournalEntry::id
        EpochMs sentSince = 0; //!< JournalEntry::at
        Time begunAt{0};
        Time endedAt{0};
        qsizetype sent = 0;
        qsizetype returned = 0;
        bool wasJudged = false; //!< as above the limit
    };

    PaceRule(const RunOptions &pace, qsizetype planned);

    [[nodiscard]] qsizetype nextSize() const { return m_size; }
    [[nodiscard]] std::optional<double> perSecond() const { return m_slowedTo ? m_slowedTo : m_perSecond; }
    [[nodiscard]] std::optional<double> slowedTo() const { return m_slowedTo; }

    void addStep(const Step &step);
    //! The copies of earlier steps are no longer looked for.
    [[nodiscard]] Step oldestWatched() const { return m_steps.empty() ? Step() : m_steps.front(); }
    //! All entries since oldestWatched() whose copies have failed again.
    void setReturned(std::span<const qint64> entries);
    //! How many more copies can fail before the latest step is above the limit.
    [[nodiscard]] qsizetype allowance() const;
    [[nodiscard]] bool isAboveLimit() const;

    Decision decide(Time now);
    [[nodiscard]] const Step &cause() const { return m_cause; } //!< of the latest SlowDown or Pause
    void restart();

private:
    [[nodiscard]] qsizetype allowedIn(const Step &step) const;
    void grow();

    FailureLimit m_limit;
    std::optional<double> m_perSecond;
    qsizetype m_largestSize;
    qsizetype m_size = firstSize;
    std::optional<double> m_slowedTo;
    double m_speedUp = 1; //!< the latest factor, which grows while steps get through
    std::vector<Step> m_steps;
    Step m_cause;
    int m_stepsAboveLimit = 0; //!< in a row
};

} // namespace dlo
