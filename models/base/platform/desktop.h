// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

namespace dlo::platform {

//! The file that a desktop starts to open this program's window.
[[nodiscard]] QString windowProgram();

//! Lets \a program open links of \a scheme, unless an existing program does. On Linux, the desktop entry declares that.
void claimLinks(const QString &scheme, const QString &program);
//! Lets the running window come to the front when this process passes it a link.
void yieldForeground();

} // namespace dlo::platform
