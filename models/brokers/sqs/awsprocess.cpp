// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/awsprocess.h"

#include "platform/privatefiles.h"
#include "platform/processes.h"

#include <QCoreApplication>
#include <QDir>
#include <QProcess>
#include <QStandardPaths>
#include <QTimer>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

constexpr qsizetype longestProcessOutput = qsizetype(64) * 1024;
constexpr qsizetype shownProcessErrors = 1500;

Error processError(const QString &code, const AwsSource &source, const QString &detail = {})
{
    return signInError(code, source.setting() + u'\n' + detail);
}

//! As the AWS CLI splits a credential_process: on Windows, a backslash belongs to the path.
QStringList commandWords(const QByteArray &command)
{
    if (auto native = platform::splitNativeCommand(QString::fromUtf8(command)))
        return *std::move(native);
    QStringList words;
    for (const QByteArray &word : shellWords(command))
        words << QString::fromUtf8(word);
    return words;
}

//! This process's environment, with the AWS variables of \a variables in place of its own.
QProcessEnvironment childEnvironment(const QMap<QString, QString> &variables)
{
    auto environment = QProcessEnvironment::systemEnvironment();
    for (const QString &name : environment.keys()) {
        if (name.startsWith("AWS_"_L1))
            environment.remove(name);
    }
    for (const auto &[name, value] : variables.asKeyValueRange())
        environment.insert(name, value);
    return environment;
}

} // namespace

AwsProcess::AwsProcess(AwsEnvironment environment)
    : m_environment(std::move(environment))
{ }

void AwsProcess::close()
{
    m_closed = true;
    if (const auto ended = m_ended)
        ended->open();
}

QString AwsProcess::findProgram(const QString &name) const
{
    if (QDir::fromNativeSeparators(name).contains(u'/'))
        return name;
    const auto folders = m_environment.variable(u"PATH"_s).split(QDir::listSeparator(), Qt::SkipEmptyParts);
    return folders.isEmpty() ? QString() : QStandardPaths::findExecutable(name, folders);
}

Result<AwsProcess::Command> AwsProcess::commandFor(const AwsSource &source, const QString &profile, bool chosen) const
{
    Command command{.variables = m_environment.variables};
    command.variables.insert(u"HOME"_s, m_environment.home);
    // A credential_process that starts this program with the same profile would never end.
    const auto chain = m_environment.variable(profileChainVariable).split(u'\n', Qt::SkipEmptyParts);
    if (chain.contains(profile))
        return fail(processError(u"credential-process-loop"_s, source, profile));
    command.variables.insert(profileChainVariable, (chain + QStringList{profile}).join(u'\n'));
    if (!source.needsCli()) {
        command.arguments = commandWords(source.command);
        if (command.arguments.isEmpty())
            return fail(signInError(u"profile-incomplete"_s, source.profile));
        const QString name = command.arguments.takeFirst();
        command.program = findProgram(name);
        if (command.program.isEmpty())
            return fail(processError(u"credential-process-start"_s, source, name));
        return command;
    }
    command.program = findProgram(u"aws"_s);
    if (command.program.isEmpty())
        return fail(processError(u"aws-cli-missing"_s, source));
    command.arguments = {u"configure"_s, u"export-credentials"_s, u"--format"_s, u"process"_s};
    if (chosen)
        command.arguments << u"--profile="_s + profile;
    // Leaves the CLI no choice between two variables that name different profiles.
    if (command.variables.remove(u"AWS_DEFAULT_PROFILE"_s) > 0 && profile != "default"_L1)
        command.variables.insert(u"AWS_PROFILE"_s, profile);
    else if (profile == "default"_L1)
        command.variables.remove(u"AWS_PROFILE"_s);
    command.variables.insert(u"AWS_CLI_AUTO_PROMPT"_s, u"off"_s);
    return command;
}

Error AwsProcess::failureOf(const AwsSource &source, const Outcome &outcome)
{
    switch (outcome.ending) {
    case Ending::Cancelled:
        return closedError();
    case Ending::NotStarted:
        return processError(u"credential-process-start"_s, source, outcome.errors);
    case Ending::TimedOut:
        return processError(u"credential-process-timeout"_s, source, outcome.errors);
    case Ending::Succeeded:
        return processError(u"credential-process-output"_s, source);
    case Ending::TooMuchOutput:
        return processError(u"credential-process-output"_s, source, u"%1 KiB"_s.arg(longestProcessOutput / 1024));
    case Ending::Failed:
        break;
    }
    if (!source.needsCli())
        return processError(u"credential-process-failed"_s, source, outcome.errors);
    if (outcome.errors.contains("invalid choice"_L1, Qt::CaseInsensitive))
        return processError(u"aws-cli-too-old"_s, source);
    if (outcome.errors.contains("Enter MFA code"_L1))
        return processError(u"aws-cli-needs-terminal"_s, source, source.profile);
    return processError(u"aws-cli-failed"_s, source, outcome.errors);
}

QCoro::Task<Result<ExpiringKeys>> AwsProcess::keys(AwsSource source, QString profile, bool chosen)
{
    // Nothing is configured then, and most computers are not EC2 instances.
    const bool lastResort = source.method == AwsMethod::Instance && source.roles.empty();
    const auto command = commandFor(source, profile, chosen);
    if (!command)
        co_return fail(lastResort ? signInError(u"no-credentials"_s) : command.error());
    const Outcome outcome = co_await run(*command);
    if (outcome.ending == Ending::Succeeded) {
        if (auto read = tokens::readProcessOutput(outcome.output))
            co_return std::move(*read);
    }
    if (lastResort && outcome.ending == Ending::Failed)
        co_return fail(signInError(u"no-credentials"_s, outcome.errors));
    co_return fail(failureOf(source, outcome));
}

QCoro::Task<AwsProcess::Outcome> AwsProcess::run(Command command)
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
        if (output.size() > longestProcessOutput)
            end(Ending::TooMuchOutput);
    });
    QObject::connect(process, &QProcess::readyReadStandardError, limit, [process, &errors] {
        errors = (errors + process->readAllStandardError()).right(longestProcessOutput);
    });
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
    process->setProcessEnvironment(childEnvironment(command.variables));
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
    const QString text = QString::fromLocal8Bit(errors).trimmed();
    constexpr qsizetype half = shownProcessErrors / 2;
    outcome.errors = text.size() > shownProcessErrors ? text.left(half) + u" … "_s + text.right(half) : text;
    co_return outcome;
}

} // namespace dlo::sqs
