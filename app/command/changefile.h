// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/change.h"
#include "command/exitcode.h"

namespace dlo {

class CommandContext;

/*! The change in the file that \a option names: "change", "json-patch" or "merge-patch". "-" is standard input. A fault
    has been reported, with its line and column. */
[[nodiscard]] std::expected<Change, ExitCode> readChangeFile(CommandContext &context, const QString &option);

} // namespace dlo
