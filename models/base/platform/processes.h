// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QStringList>

#include <optional>

class QProcess;

namespace dlo::platform {

//! The arguments of main(), without the program's name and with all of their characters.
[[nodiscard]] QStringList programArguments(int argc, char **argv);
//! Removes a variable from the environment and returns its value, on Windows as UTF-8. Before any thread is started.
[[nodiscard]] QByteArray takeVariable(const char *name);
//! Returns \a exitCode for main() to return, or ends the process with it, without destroying static objects.
[[nodiscard]] int finishProcess(int exitCode);

//! What QProcess needs to look for \a program in PATH only. Windows would try the current folder first.
[[nodiscard]] QString programInPath(const QString &program);
//! \a process, which has not been started yet, gets a session or console of its own, so it cannot prompt on our
//! terminal.
void detachFromTerminal(QProcess &process);
//! Kills a detached \a process and the processes that it started.
void killDetached(QProcess &process);
//! Also true if that cannot be found out.
[[nodiscard]] bool isProcessRunning(int id);

//! The words of \a command by the system's rules. Nothing where that is left to a POSIX shell.
[[nodiscard]] std::optional<QStringList> splitNativeCommand(const QString &command);
//! This process's command line with its quotes. Only Windows has one.
[[nodiscard]] std::optional<QString> unsplitCommandLine();

//! Frees the message that a failed plug-in load left in this thread. It would leak if the thread is still ending at
//! exit.
void clearLoaderError();

} // namespace dlo::platform
