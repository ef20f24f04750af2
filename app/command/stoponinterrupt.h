// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"

#include <atomic>
#include <stop_token>

namespace dlo {

//! For a worker that should end when the command is interrupted, or already was.
[[nodiscard]] inline std::stop_token stopOnInterrupt(CommandContext *context)
{
    std::stop_source stop;
    if (context->isInterrupted())
        stop.request_stop();
    QObject::connect(context, &CommandContext::interrupted, context, [stop]() mutable { stop.request_stop(); });
    return stop.get_token();
}

//! The same for a worker that takes a flag.
[[nodiscard]] inline std::shared_ptr<const std::atomic_bool> flagOnInterrupt(CommandContext *context)
{
    auto flag = std::make_shared<std::atomic_bool>(context->isInterrupted());
    QObject::connect(context, &CommandContext::interrupted, context, [flag] { *flag = true; });
    return flag;
}

} // namespace dlo
