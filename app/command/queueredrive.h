// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/planexecution.h"

namespace dlo {

//! `redrive --queue`: plans and redrives with one connection and one read of the DLQ.
QCoro::Task<ExitCode> redriveQueue(CommandContext *context, PlanExecution::Mode mode);

} // namespace dlo
