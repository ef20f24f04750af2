// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "command/commandpage.h"

//! `connections links`, and --link of `connections add`.
namespace dlo::connectionlinks {

[[nodiscard]] CommandOption linkOption();
[[nodiscard]] CommandOption removeOption();

//! Applies --remove-link and then --link to a connection's \a options. The error is a sentence, and changes nothing.
[[nodiscard]] std::expected<void, QString> apply(const CommandArguments &arguments, QMap<QString, QString> &options);
//! Saves those changes in the connection \a name, and prints its links.
[[nodiscard]] ExitCode run(CommandContext &context, const QString &name);

} // namespace dlo::connectionlinks
