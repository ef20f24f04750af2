// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/processes.h"

#include "base/platform/windows/win32.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QProcess>
#include <QStandardPaths>

#include <cstdio>

#include <shellapi.h>

using namespace Qt::StringLiterals;

namespace dlo::platform {

namespace {

QStringList argumentsOf(const wchar_t *commandLine)
{
    int count = 0;
    wchar_t **words = CommandLineToArgvW(commandLine, &count);
    QStringList arguments;
    for (int i = 1; i < count; ++i)
        arguments << QString::fromWCharArray(words[i]);
    LocalFree(static_cast<void *>(words));
    return arguments;
}

//! Holds a process and all that it starts. The process is suspended until it has joined.
class ProcessJob final : public QObject
{
public:
    explicit ProcessJob(QProcess &process)
        : QObject(&process)
    {
        process.setCreateProcessArgumentsModifier([this](QProcess::CreateProcessArguments *arguments) {
            arguments->flags |= CREATE_NO_WINDOW | CREATE_SUSPENDED;
            m_started = arguments->processInformation;
        });
        connect(&process, &QProcess::started, this, [this] {
            AssignProcessToJobObject(m_job.get(), m_started->hProcess);
            ResumeThread(m_started->hThread);
        });
    }

    void kill() const { TerminateJobObject(m_job.get(), 1); }

private:
    OwnedHandle m_job = owned(CreateJobObjectW(nullptr, nullptr));
    const PROCESS_INFORMATION *m_started = nullptr; //!< belongs to the QProcess
};

} // namespace

//! argv is limited to the ANSI code page, and MinGW may expand wildcards in it.
QStringList programArguments(int, char **)
{
    return argumentsOf(GetCommandLineW());
}

QByteArray takeVariable(const char *name)
{
    if (*name == '\0')
        return {};
    QByteArray value = qEnvironmentVariable(name).toUtf8();
    qunsetenv(name);
    return value;
}

//! A normal exit kills the other threads and then cleans up each library, which hangs if one of them held its lock.
int finishProcess(int exitCode)
{
    std::fflush(nullptr);
    TerminateProcess(GetCurrentProcess(), UINT(exitCode));
    return exitCode;
}

//! Never a batch file, whose arguments cmd.exe would interpret.
QString programInPath(const QString &program)
{
    QString file = QString(program).remove(u'"'); // with quotes, Windows would take it for a command line
    if (!file.endsWith(".exe"_L1, Qt::CaseInsensitive) && !file.endsWith(".com"_L1, Qt::CaseInsensitive))
        file += ".exe"_L1;
    if (QFileInfo(file).fileName() != file)
        return file;
    const QString found = QStandardPaths::findExecutable(file);
    return found.isEmpty() ? QCoreApplication::applicationDirPath() + u'/' + file : found;
}

void detachFromTerminal(QProcess &process)
{
    new ProcessJob(process);
}

void killDetached(QProcess &process)
{
    process.kill();
    for (const QObject *child : process.children()) {
        if (const auto *job = dynamic_cast<const ProcessJob *>(child))
            job->kill();
    }
}

bool isProcessRunning(int id)
{
    HANDLE process = OpenProcess(SYNCHRONIZE, FALSE, DWORD(id));
    if (!process)
        return GetLastError() != ERROR_INVALID_PARAMETER;
    const bool hasEnded = WaitForSingleObject(process, 0) == WAIT_OBJECT_0;
    CloseHandle(process);
    return !hasEnded;
}

std::optional<QStringList> splitNativeCommand(const QString &command)
{
    if (QString(command).remove(uR"(\\)"_s).remove(u"\\\""_s).count(u'"') % 2 != 0)
        return QStringList();
    return argumentsOf(wide(u"program "_s + command)); // the first word has other rules
}

std::optional<QString> unsplitCommandLine()
{
    return QString::fromWCharArray(GetCommandLineW());
}

void clearLoaderError() { }

} // namespace dlo::platform
