// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

#include <chrono>

//! What tests need from the operating system: linux/system.cpp and windows/system.cpp.
namespace dlo::test {

#ifdef Q_OS_WIN
constexpr bool isWindows = true;
#else
constexpr bool isWindows = false;
#endif

//! Its owner can read and write \a path, and no other user has access.
[[nodiscard]] bool isPrivate(const QString &path);
//! As isPrivate(), for a file that a library creates in a private folder. Wine inherits no access, so there it is true.
[[nodiscard]] bool inheritsPrivacy(const QString &path);
//! The name of the user who created \a path.
[[nodiscard]] QString creatorOf(const QString &path);
//! Ends this process after \a delay, in the same way as QProcess::kill().
void killSelfIn(std::chrono::nanoseconds delay);
constexpr int killedExitCode = isWindows ? 0xf291 : 9;
//! As Ctrl+C does. On Windows, it reaches every process of the console.
void interruptSelf();

} // namespace dlo::test

#define DLO_SKIP_ON_WINDOWS(reason)                                                                                    \
    if (dlo::test::isWindows)                                                                                          \
    QSKIP(reason)
