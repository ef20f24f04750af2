// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

/* The function that one frame of a stack trace names, without line numbers and generated parts. Empty for a frame of a
   library or a runtime. Pure; any thread. */
namespace dlo::stackframe {

[[nodiscard]] QString ofAtLine(QStringView frame); //!< what follows "at " in Java, .NET and Node.js
[[nodiscard]] QString ofPython(QStringView frame); //!< File "…", line 1, in …
[[nodiscard]] QString ofGo(QStringView call, QStringView file);
[[nodiscard]] QString ofScript(QStringView function, QStringView file); //!< Ruby and PHP

} // namespace dlo::stackframe
