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
    through. It pauses if nothing gets through, or if three steps in a row are above the limit.

    After two clean steps, the run is steady: its steps are a quarter as large, and most of their waits are brief. */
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
    //! What the wait after a step has shown.
    enum class Evidence : std::uint8_t
    {
        Doubtful, //!< a copy may have failed, or the consumers were slow or invisible
        Brief, //!< nothing, in a brief wait
        Clean,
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
    [[nodiscard]] qsizetype returned() const; //!< of the watched steps
    //! How many more copies can fail before the latest step is above the limit.
    [[nodiscard]] qsizetype allowance() const;
    [[nodiscard]] bool isAboveLimit() const;
    //! The run need not see the consumers take the latest step before it sends the next.
    [[nodiscard]] bool allowsBriefWait() const;

    Decision decide(Time now, Evidence evidence);
    [[nodiscard]] const Step &cause() const { return m_cause; } //!< of the latest SlowDown or Pause
    void restart();

private:
    [[nodiscard]] qsizetype allowedIn(const Step &step) const;
    [[nodiscard]] bool isSteady() const { return m_cleanSteps >= 2 && !m_slowedTo; }
    void grow(qsizetype factor);

    FailureLimit m_limit;
    std::optional<double> m_perSecond;
    qsizetype m_largestSize;
    qsizetype m_size = firstSize;
    std::optional<double> m_slowedTo;
    double m_speedUp = 1; //!< the latest factor, which grows while steps get through
    std::vector<Step> m_steps;
    Step m_cause;
    int m_stepsAboveLimit = 0; //!< in a row
    int m_cleanSteps = 0; //!< likewise
    // Of the latest full wait:
    Time m_confirmedAt{0};
    qsizetype m_confirmed = 0; //!< messages that it was for
    qsizetype m_unconfirmed = 0; //!< sent since
};

} // namespace dlo
