// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QStringList>

// For printing a command that the user can run next.
namespace dlo {

struct CommandArguments;

//! Those of the options \a names that were given, each after a space.
[[nodiscard]] QString repeatedOptions(const CommandArguments &arguments, const QStringList &names);
[[nodiscard]] QString repeatedConnection(const CommandArguments &arguments);

} // namespace dlo
