// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/signin/secretprocess.h"
#include "brokers/sqs/awstokens.h"

#include <QCoroTask>

#include <chrono>
#include <memory>

namespace dlo::sqs {

/*! Gets keys from another program: a profile's credential_process, or "aws configure export-credentials".

    Errors are Auth, with AwsSource::setting() in the first line of serverText and details in the rest:
   "credential-process-start", "credential-process-failed" (its standard error), "credential-process-timeout",
   "credential-process-output", "credential-process-loop", "aws-cli-missing", "aws-cli-too-old", "aws-cli-failed",
   "aws-cli-needs-terminal"; "no-credentials" if the last resort, an instance role, gives nothing.

    GUI thread; one run at a time. The owner must outlive a run, which close() ends at once. */
class AwsProcess
{
public:
    explicit AwsProcess(AwsEnvironment environment);

    //! \a profile is the selected one, and \a chosen tells that the connection names it.
    [[nodiscard]] QCoro::Task<Result<ExpiringKeys>> keys(AwsSource source, QString profile, bool chosen);
    //! Kills the program. The current run and all later ones return Cancelled.
    void close() { m_process.close(); }
    void setTimeout(std::chrono::milliseconds timeout) { m_process.setTimeout(timeout); }

private:
    struct Command
    {
        QString program = {};
        QStringList arguments = {};
        QMap<QString, QString> variables = {};
    };
    using Ending = SecretProcess::Ending;
    using Outcome = SecretProcess::Outcome;

    [[nodiscard]] Result<Command> commandFor(const AwsSource &source, const QString &profile, bool chosen) const;
    [[nodiscard]] QString findProgram(const QString &name) const;
    [[nodiscard]] static Error failureOf(const AwsSource &source, const Outcome &outcome);

    AwsEnvironment m_environment;
    SecretProcess m_process;
};

} // namespace dlo::sqs
