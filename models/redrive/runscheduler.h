// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/redriveclock.h"
#include "redrive/redrivelanes.h"
#include "brokers/values.h"

#include <optional>
#include <queue>
#include <utility>
#include <vector>

namespace dlo {

//! Which letter of a run goes next: retries that are due, then the lanes.
class RunScheduler
{
public:
    using Row = RedriveLanes::Row;
    using Time = RedriveClock::Time;
    explicit RunScheduler(RedriveLanes lanes)
        : m_lanes(std::move(lanes))
    { }

    [[nodiscard]] RedriveLanes &lanes() { return m_lanes; }
    //! Parked letters do not count.
    [[nodiscard]] bool hasMore() const { return m_lanes.left() > 0 || !m_retries.empty(); }
    //! When next() has a letter; nothing while all wait for others.
    [[nodiscard]] std::optional<Time> nextDue(Time now);
    [[nodiscard]] std::optional<Row> next(Time now);
    void retry(Row row, Time at = Time(0)) { m_retries.emplace(at, row); }

    //! False: another letter of the same message is in progress, and this one comes back after its unlockMessage().
    [[nodiscard]] bool lockMessage(const LetterKey &letter, Row row);
    void unlockMessage(const LetterKey &letter);

    //! For a letter that used up its attempts while the broker was in trouble: whose fault that was is not known yet.
    void park(Row row) { m_parked.push_back(row); }
    [[nodiscard]] size_t parked() const { return m_parked.size(); }
    [[nodiscard]] std::vector<Row> takeParked() { return std::exchange(m_parked, {}); }

private:
    using Retry = std::pair<Time, Row>;
    RedriveLanes m_lanes;
    QHash<LetterKey, std::vector<Row>> m_waiting; //!< by locked message
    std::priority_queue<Retry, std::vector<Retry>, std::greater<>> m_retries;
    std::vector<Row> m_parked;
};

} // namespace dlo
