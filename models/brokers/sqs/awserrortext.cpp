// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/awserrortext.h"

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

class AwsErrorText
{
    Q_DECLARE_TR_FUNCTIONS(AwsErrorText)
public:
    using Explanation = BrokerDescriptor::Explanation;

    static std::optional<Explanation> ofSettings(const QString &code, const QString &said)
    {
        if (code == "no-credentials"_L1)
            return Explanation{
                (tr("No AWS credentials were found on this computer.") + u' ' + said).trimmed(),
                tr("Sign in with the AWS CLI, choose a profile with credentials, or enter an access key. An instance "
                   "role requires the AWS CLI.")};
        if (code == "no-such-profile"_L1)
            return Explanation{tr("AWS profile %1 was not found.").arg(said),
                               tr("Correct the profile name in the connection settings.")};
        if (code == "profile-incomplete"_L1 || code == "profile-loop"_L1)
            return Explanation{
                tr("AWS profile %1 cannot be used: its settings are incomplete, contradictory or circular.").arg(said),
                tr("Correct the profile, choose another one, or enter an access key.")};
        if (code == "credentials-file"_L1)
            return Explanation{tr("An AWS configuration file cannot be read: %1").arg(said),
                               tr("Correct the file or its permissions, then reconnect.")};
        if (code == "credentials-file-syntax"_L1)
            return Explanation{
                tr("An AWS configuration file has an invalid line or a duplicate section or key: %1").arg(said),
                tr("Correct that line, then reconnect.")};
        if (code == "environment-incomplete"_L1)
            return Explanation{tr("AWS_ACCESS_KEY_ID is set, but AWS_SECRET_ACCESS_KEY is not."),
                               tr("Set both variables or neither.")};
        if (code == "role-refused"_L1)
            return Explanation{tr("The profile's role could not be assumed. %1").arg(said).trimmed(),
                               tr("Request permission to assume the role.")};
        return std::nullopt;
    }

    static std::optional<Explanation> ofProcess(const QString &code, const QString &setting, const QString &detail)
    {
        const QString tryIt = tr("Run the command in a terminal to check it. It cannot prompt for input here.");
        const QString install = tr("Install the current AWS CLI version 2 and make sure that “aws” is on the PATH.");
        if (code == "credential-process-start"_L1)
            return Explanation{tr("The program for %1 could not be started: %2").arg(setting, detail),
                               tr("Check that it is executable, and give its full path without “~” or variables.")};
        if (code == "credential-process-failed"_L1)
            return Explanation{tr("The profile's credential_process failed. %1").arg(detail).trimmed(), tryIt};
        if (code == "credential-process-timeout"_L1)
            return Explanation{tr("The program for %1 timed out. %2").arg(setting, detail).trimmed(), tryIt};
        if (code == "credential-process-output"_L1)
            return Explanation{detail.isEmpty()
                                   ? tr("The program for %1 did not print valid credentials.").arg(setting)
                                   : tr("The program for %1 printed more than the limit of %2.").arg(setting, detail),
                               tr("It must print JSON with Version 1, AccessKeyId and SecretAccessKey.")};
        if (code == "credential-process-expired"_L1)
            return Explanation{tr("The program for %1 returned expired credentials.").arg(setting),
                               tr("Sign in again, and check this computer's clock.")};
        if (code == "credential-process-loop"_L1)
            return Explanation{
                tr("The credential_process of AWS profile %1 starts this program with the same profile.").arg(detail),
                tr("Correct the profile, choose another one, or enter an access key.")};
        if (code == "aws-cli-missing"_L1)
            return Explanation{tr("Signing in with %1 requires the AWS CLI, which was not found.").arg(setting),
                               install};
        if (code == "aws-cli-too-old"_L1)
            return Explanation{
                tr("Signing in with %1 requires “aws configure export-credentials”, which the installed AWS CLI lacks.")
                    .arg(setting),
                install};
        if (code == "aws-cli-needs-terminal"_L1)
            return Explanation{
                tr("The profile uses mfa_serial, and the AWS CLI needs a terminal to ask for the MFA code."),
                tr("Run “aws sts get-caller-identity --profile %1” in a terminal, then reconnect.").arg(detail)};
        if (code == "aws-cli-failed"_L1)
            return Explanation{tr("The AWS CLI could not sign in with %1. %2").arg(setting, detail).trimmed(),
                               tr("Sign in with the AWS CLI in a terminal, then reconnect.")};
        return std::nullopt;
    }
};

} // namespace

std::optional<BrokerDescriptor::Explanation> explainSignIn(const Error &error, BrokerDescriptor::Escape escape)
{
    if (auto known = AwsErrorText::ofSettings(error.code, escape(error.serverText)))
        return known;
    return AwsErrorText::ofProcess(error.code, escape(error.serverText.section(u'\n', 0, 0)),
                                   escape(error.serverText.section(u'\n', 1).replace(u'\n', u' ')));
}

} // namespace dlo::sqs
