// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/planexecution.h"

namespace dlo {

//! `redrive --decided`
QCoro::Task<ExitCode> redriveDecided(CommandContext *context, PlanExecution::Mode mode);

} // namespace dlo
