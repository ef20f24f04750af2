// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

#include <cstdint>

namespace dlo::platform {

enum class Shell : std::uint8_t
{
    Posix,
    GitBash, //!< or MSYS2: a POSIX shell that rewrites what looks like a path
    PowerShell //!< or cmd.exe
};

//! The shell that probably started this process.
[[nodiscard]] Shell currentShell();
//! \a value as one word of a command that the user can paste into \a shell.
[[nodiscard]] QString shellWord(const QString &value, Shell shell = currentShell());

} // namespace dlo::platform
