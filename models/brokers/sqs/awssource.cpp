// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/awssource.h"

#include <array>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

struct AwsMethodNames
{
    QLatin1StringView botocore;
    QLatin1StringView setting;
};

constexpr std::array awsMethodNames{
    AwsMethodNames{""_L1, ""_L1},
    AwsMethodNames{"env"_L1, "AWS_ACCESS_KEY_ID"_L1},
    AwsMethodNames{"shared-credentials-file"_L1, "aws_access_key_id"_L1},
    AwsMethodNames{"config-file"_L1, "aws_access_key_id"_L1},
    AwsMethodNames{"custom-process"_L1, "credential_process"_L1},
    AwsMethodNames{"sso"_L1, "SSO"_L1},
    AwsMethodNames{"assume-role"_L1, "mfa_serial"_L1},
    AwsMethodNames{"assume-role-with-web-identity"_L1, "web_identity_token_file"_L1},
    AwsMethodNames{"login"_L1, "login_session"_L1},
    AwsMethodNames{"container-role"_L1, "EcsContainer"_L1},
    AwsMethodNames{"iam-role"_L1, "Ec2InstanceMetadata"_L1},
};
static_assert(awsMethodNames.size() == std::size_t(AwsMethod::Instance) + 1);

} // namespace

QString AwsSource::name() const
{
    const QString type = roles.empty() ? awsMethodNames.at(std::size_t(method)).botocore : "assume-role"_L1;
    return profile.isEmpty() ? type : u"%1 (%2)"_s.arg(type, profile);
}

QString AwsSource::setting() const
{
    return awsMethodNames.at(std::size_t(method)).setting;
}

Error signInError(const QString &code, const QString &detail)
{
    return {.kind = ErrorKind::Auth, .code = code, .serverText = detail.left(Error::maxServerText)};
}

} // namespace dlo::sqs
