// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "depth/depthtally.h"
#include "journal/verdict.h"

namespace dlo {

//! Tells \a tally of the dead letters that an action of ours took away, so that they hide no arrivals. Any thread.
void tallyRemoval(DepthTally &tally, const Verdict &verdict, EpochMs now);

} // namespace dlo
