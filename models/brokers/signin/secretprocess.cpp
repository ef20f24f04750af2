// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/signin/secretprocess.h"

#include "base/platform/privatefiles.h"
#include "base/platform/processes.h"

#include <QCoreApplication>
#include <QProcess>
#include <QTimer>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr qsizetype shownProcessErrors = 1500;

} // namespace

void SecretProcess::close()
{
    m_closed = true;
    if (const auto ended = m_ended)
        ended->open();
}

QCoro::Task<SecretProcess::Outcome> SecretProcess::run(Command command)
{
    Outcome outcome;
    if (m_closed)
        co_return outcome;
    const auto ended = m_ended = std::make_shared<Wakeup>();
    const auto end = [&outcome, ended](Ending ending) {
        outcome.ending = ending;
        std::shared_ptr(ended)->open(); // a copy, because resuming destroys this lambda
    };
    QByteArray output;
    QByteArray errors;
    // Deleted later, because this coroutine resumes inside its signals.
    auto *process = new QProcess(QCoreApplication::instance());
    auto *limit = new QTimer(process);
    QObject::connect(process, &QProcess::readyReadStandardOutput, limit, [process, &output, end] {
        output += process->readAllStandardOutput();
        if (output.size() > longestOutput)
            end(Ending::TooMuchOutput);
    });
    QObject::connect(process, &QProcess::readyReadStandardError, limit,
                     [process, &errors] { errors = (errors + process->readAllStandardError()).right(longestOutput); });
    QObject::connect(process, &QProcess::errorOccurred, limit, [&errors, &command, end](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart) {
            errors = command.program.toUtf8();
            end(Ending::NotStarted);
        }
    });
    QObject::connect(process, &QProcess::finished, limit, [end](int code, QProcess::ExitStatus status) {
        end(code == 0 && status == QProcess::NormalExit ? Ending::Succeeded : Ending::Failed);
    });
    QObject::connect(limit, &QTimer::timeout, limit, [end] { end(Ending::TimedOut); });
    process->setProcessEnvironment(command.environment);
    process->setStandardInputFile(QProcess::nullDevice());
    platform::restoreFileDefaults(*process);
    platform::detachFromTerminal(*process);
    limit->start(m_timeout);
    process->start(command.program, command.arguments, QIODevice::ReadOnly);
    co_await *ended;

    m_ended.reset();
    limit->stop();
    limit->disconnect(limit);
    process->disconnect(limit);
    if (process->state() == QProcess::NotRunning) {
        process->deleteLater();
    } else {
        QObject::connect(process, &QProcess::stateChanged, process, [process](QProcess::ProcessState state) {
            if (state == QProcess::NotRunning)
                process->deleteLater();
        });
        platform::killDetached(*process);
        if (outcome.ending == Ending::Cancelled)
            process->waitForFinished(1000); // returns at once after a kill; the event loop may not run again
    }
    outcome.output = Secret(std::move(output));
    // A usage text has its message at the start, and a traceback at the end.
    const QString text
        = QString::fromLocal8Bit(Secret(outcome.output.reveal().trimmed().toByteArray()).redact(errors)).trimmed();
    constexpr qsizetype half = shownProcessErrors / 2;
    outcome.errors = text.size() > shownProcessErrors ? text.left(half) + u" … "_s + text.right(half) : text;
    co_return outcome;
}

} // namespace dlo
