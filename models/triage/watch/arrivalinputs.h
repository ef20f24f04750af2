// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthtally.h"
#include "journal/verdict.h"

// What an ArrivalCounter needs to know of a session.
namespace dlo {

class Session;

struct OwnRemoval
{
    DepthKey key = {};
    qint64 letters = 0;
    qint64 redriven = 0; //!< of those
};

//! What an action has certainly removed from its queue, and from each group.
[[nodiscard]] std::vector<OwnRemoval> removalsOf(const Verdict &verdict);
//! The poll that has just ended, \a now by the caller's clock.
[[nodiscard]] DepthPoll latestPoll(Session &session, EpochMs now);

} // namespace dlo
