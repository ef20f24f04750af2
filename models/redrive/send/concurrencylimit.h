// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/capabilities.h"
#include "journal/verdict.h"

#include <chrono>

namespace dlo {

/*! How many messages a run has in flight. An automatic limit grows towards what the broker's response time calls for,
 * and is halved when the broker throttles. A near broker therefore gets few, and a crash leaves few in doubt. Where one
 * scan resolves any number of them, the limit grows to its ceiling. */
class ConcurrencyLimit
{
public:
    static constexpr int mostMessages = 128;
    static constexpr int mostRequests = 32;

    ConcurrencyLimit(int start, bool isAutomatic);

    void setBroker(const Capabilities &can, RedriveAction action);
    void noteResponse(std::chrono::microseconds duration, const std::optional<Error> &error);

    [[nodiscard]] bool isAutomatic() const { return m_isAutomatic; }
    [[nodiscard]] int messages() const { return int(m_size); }
    //! For the deletes of originals. Nothing if the limit is fixed.
    [[nodiscard]] std::optional<int> deletes() const;
    [[nodiscard]] int ceiling() const { return m_isAutomatic ? std::max(m_start, m_ceiling) : m_start; }

private:
    int m_start;
    bool m_isAutomatic;
    double m_size;
    int m_ceiling = mostRequests;
    int m_mostDeletes = mostRequests;
    std::chrono::microseconds m_fastest = std::chrono::hours(1);
    int m_staleResponses = 0; //!< to requests from before the last reduction
    bool m_wasThrottled = false;
    bool m_ignoresDistance = false;
};

} // namespace dlo
