// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "redrive/plan/savedfix.h"

namespace dlo {

//! The fix that was saved under \a name. A failure has been reported.
[[nodiscard]] std::expected<SavedFix, ExitCode> savedFixNamed(CommandContext &context, const QString &name);

} // namespace dlo
