// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/processes.h"

#include <QProcess>

#include <cerrno>
#include <csignal>
#include <cstdlib>

#include <dlfcn.h>

using namespace Qt::StringLiterals;

namespace dlo::platform {

QStringList programArguments(int argc, char **argv)
{
    QStringList arguments;
    for (int i = 1; i < argc; ++i)
        arguments << QString::fromLocal8Bit(argv[i]);
    return arguments;
}

/*! unsetenv() only forgets where the text is: it stays in the memory that the system shows as the environment of the
   process (/proc/…/environ), so it is overwritten first. */
QByteArray takeVariable(const char *name)
{
    char *value = std::getenv(name); // NOLINT(concurrency-mt-unsafe): there is one thread yet
    if (value == nullptr)
        return {};
    QByteArray bytes(value);
    volatile char *overwritten = value;
    for (qsizetype i = 0; i < bytes.size(); ++i)
        overwritten[i] = 0;
    qunsetenv(name);
    return bytes;
}

int finishProcess(int exitCode)
{
    return exitCode;
}

QString programInPath(const QString &program)
{
    return program;
}

void detachFromTerminal(QProcess &process)
{
    process.setUnixProcessParameters(QProcess::UnixProcessFlag::CreateNewSession
                                     | QProcess::UnixProcessFlag::ResetSignalHandlers);
}

void killDetached(QProcess &process)
{
    if (const auto leader = pid_t(process.processId()); leader > 0)
        ::kill(-leader, SIGKILL);
    process.kill(); // it may not have its session yet
}

bool isProcessRunning(int id)
{
    return ::kill(pid_t(id), 0) == 0 || errno != ESRCH;
}

std::optional<QStringList> splitNativeCommand(const QString &)
{
    return std::nullopt;
}

std::optional<QString> unsplitCommandLine()
{
    return std::nullopt;
}

void clearLoaderError()
{
    while (dlerror() != nullptr) { } // the first call reads it, the second frees it
}

} // namespace dlo::platform
