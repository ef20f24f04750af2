// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <chrono>

namespace dlo {

//! When a paused run tries again by itself: at growing intervals, for a stated time. By the wall clock. Pure.
class RetrySchedule
{
public:
    static constexpr std::chrono::seconds firstInterval{15};
    static constexpr std::chrono::minutes longestInterval{10};

    RetrySchedule() = default; //!< never
    //! \a duration begins with the first pause.
    explicit RetrySchedule(std::optional<std::chrono::milliseconds> duration)
        : m_duration(duration)
    { }

    //! After a pause. Sets due(), unless the time is over. Few \a triesLeft are spread over the remaining time.
    void notePaused(EpochMs now, std::optional<qsizetype> triesLeft = std::nullopt);
    void noteResumed() { m_due.reset(); }

    [[nodiscard]] bool isOn() const { return m_duration.has_value(); }
    [[nodiscard]] std::optional<EpochMs> due() const { return m_due; }
    [[nodiscard]] std::optional<EpochMs> until() const { return m_until; }
    [[nodiscard]] bool hasExpired() const { return m_until && !m_duration; }

private:
    std::optional<std::chrono::milliseconds> m_duration;
    std::chrono::milliseconds m_interval = firstInterval;
    std::optional<EpochMs> m_until;
    std::optional<EpochMs> m_due;
};

} // namespace dlo
