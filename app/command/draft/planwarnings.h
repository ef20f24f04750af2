// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "plan/savedplan.h"
#include "redrive/preflight/preflightcheck.h"

namespace dlo {

/*! For `plan`, which leaves the preflight and its requests to `redrive`: warns of what the messages that it has read
    already show. The report has what republishing does to them. */
QCoro::Task<PreflightReport> warnOfPlan(CommandContext *context, Broker *broker, SavedPlan plan, LoadedList list);

} // namespace dlo
