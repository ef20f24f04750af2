// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/watch/commandrunner.h"

#include "monitoring/alerts/alertcommand.h"

#include "base/core/errorcode.h"
#include "base/platform/privatefiles.h"
#include "base/platform/processes.h"

#include <QDir>
#include <QProcess>
#include <QTimer>

using namespace Qt::StringLiterals;

namespace dlo {

CommandRunner::~CommandRunner()
{
    for (auto *process : m_running) {
        process->disconnect(this);
        process->kill();
        process->waitForFinished(1000); // a process that is killed ends at once; QProcess would wait too
    }
}

void CommandRunner::start(const AlertCommand &command, const AlertRecord &alert)
{
    if (alertcommand::fault(command)) {
        Q_EMIT ended(alert, codeName(ErrorCode::CommandRefused), {});
    } else if (m_waiting.size() >= mostWaiting) {
        Q_EMIT ended(alert, codeName(ErrorCode::CommandMany), {});
    } else {
        m_waiting.push_back({command, alert});
        startNext();
    }
}

void CommandRunner::startNext()
{
    while (!m_waiting.empty() && m_running.size() < mostAtOnce) {
        const auto wanted = std::move(m_waiting.front());
        m_waiting.pop_front();
        run(wanted);
    }
}

void CommandRunner::run(const Wanted &wanted)
{
    auto *process = new QProcess(this);
    m_running.insert(process);
    process->setProgram(platform::programInPath(wanted.command.program));
    process->setArguments(alertcommand::arguments(wanted.command, wanted.alert));
    auto environment = QProcessEnvironment::systemEnvironment();
    for (const auto &[name, value] : alertcommand::environment(wanted.alert))
        environment.insert(name, value);
    process->setProcessEnvironment(environment);
    process->setWorkingDirectory(QDir::homePath());
    platform::restoreFileDefaults(*process);
    process->setStandardInputFile(QProcess::nullDevice());
    process->setStandardOutputFile(QProcess::nullDevice());
    process->setStandardErrorFile(QProcess::nullDevice());
    auto *limit = new QTimer(process);
    limit->setSingleShot(true);
    limit->setInterval(m_limit);
    connect(limit, &QTimer::timeout, process, &QProcess::kill);
    connect(process, &QProcess::errorOccurred, this,
            [this, process, alert = wanted.alert](QProcess::ProcessError error) {
                if (error == QProcess::FailedToStart)
                    end(process, alert, codeName(ErrorCode::CommandStart), process->errorString());
            });
    connect(process, &QProcess::finished, this,
            [this, process, limit, alert = wanted.alert](int exitCode, QProcess::ExitStatus status) {
                if (status == QProcess::CrashExit)
                    end(process, alert,
                        limit->isActive() ? codeName(ErrorCode::CommandCrash) : codeName(ErrorCode::CommandTime), {});
                else if (exitCode != 0)
                    end(process, alert, codeName(ErrorCode::CommandExit), QString::number(exitCode));
                else
                    end(process, alert, {}, {});
            });
    limit->start();
    process->start(QIODevice::NotOpen);
}

void CommandRunner::end(QProcess *process, const AlertRecord &alert, const QString &code, const QString &detail)
{
    if (m_running.erase(process) == 0)
        return;
    process->deleteLater();
    Q_EMIT ended(alert, code, detail);
    // Later: one that cannot even start ends within run().
    QMetaObject::invokeMethod(this, &CommandRunner::startNext, Qt::QueuedConnection);
}

} // namespace dlo
