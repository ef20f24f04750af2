// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/awsprocess.h"

#include "brokers/signin/commandwords.h"

#include <QDir>
#include <QStandardPaths>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

Error processError(const QString &code, const AwsSource &source, const QString &detail = {})
{
    return signInError(code, source.setting() + u'\n' + detail);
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
        return processError(u"credential-process-output"_s, source,
                            u"%1 KiB"_s.arg(SecretProcess::longestOutput / 1024));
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
    const SecretProcess::Command call{command->program, command->arguments, childEnvironment(command->variables)};
    const Outcome outcome = co_await m_process.run(call);
    if (outcome.ending == Ending::Succeeded) {
        if (auto read = tokens::readProcessOutput(outcome.output))
            co_return std::move(*read);
    }
    if (lastResort && outcome.ending == Ending::Failed)
        co_return fail(signInError(u"no-credentials"_s, outcome.errors));
    co_return fail(failureOf(source, outcome));
}

} // namespace dlo::sqs
