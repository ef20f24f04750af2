// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"

namespace dlo {

//! Waits for the verdict on \a run and prints it. Without \a wait, until there is one or the command is interrupted.
QCoro::Task<ExitCode> verifyRun(CommandContext *context, Broker *broker, qint64 run,
                                std::optional<std::chrono::milliseconds> wait);

} // namespace dlo
