// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/finding.h"
#include "redrive/redriveplan.h"

namespace dlo {

/*! How often a run may send a message, and which of its failed copies it must not send again because other consumers
    get them too. \a found: the findings of all other checks. For a worker. */
[[nodiscard]] Findings resendFindings(const RedrivePlan &plan, const Findings &found);

} // namespace dlo
