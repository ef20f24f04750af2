// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/platform/shell.h"

namespace dlo {

//! A filter that means the same as \a line, and that \a shell passes on unchanged.
[[nodiscard]] QString filterForShell(const QString &line, platform::Shell shell = platform::currentShell());
//! "--filter 'LINE'", to paste into \a shell.
[[nodiscard]] QString filterArgument(const QString &line, platform::Shell shell = platform::currentShell());

} // namespace dlo
