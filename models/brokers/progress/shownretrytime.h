// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <limits>

namespace dlo {

/*! How long a consumer takes to give up on a message, by the time from each original to its failure. That time includes
    the wait in the queue, so the estimate follows the quickest failures. Pure. */
class ShownRetryTime
{
public:
    void add(const DeadLetter &letter);
    [[nodiscard]] EpochMs milliseconds() const; //!< 0: the dead letters show none

private:
    EpochMs m_shortest = std::numeric_limits<EpochMs>::max();
    EpochMs m_longest = 0;
    EpochMs m_firstProducedAt = std::numeric_limits<EpochMs>::max();
    EpochMs m_lastProducedAt = 0;
};

} // namespace dlo
