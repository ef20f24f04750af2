// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sqs/sqssigv4.h"
#include "base/core/error.h"

#include <optional>
#include <vector>

namespace dlo::sqs {

//! How the first keys are obtained, before any role is assumed with them.
enum class AwsMethod : std::uint8_t
{
    Entered,
    Environment,
    CredentialsFile,
    ConfigFile,
    Process,
    // The AWS CLI resolves the rest.
    Sso,
    Mfa,
    WebIdentity,
    Login,
    Container,
    Instance,
};

//! The parameters of STS AssumeRole.
struct AwsRole
{
    QByteArray arn = {};
    QByteArray sessionName = {};
    QByteArray externalId = {};
    int seconds = 3600; //!< 900 to 43,200
};

//! Where credentials come from, and the roles to assume with them, in order.
struct AwsSource
{
    AwsMethod method = AwsMethod::Entered;
    QString profile = {}; //!< the selected one; empty if the source is not in a profile
    AwsKeys keys = {};
    QByteArray command = {}; //!< credential_process
    std::vector<AwsRole> roles = {};
    QByteArray region = {}; //!< of the profile, for STS

    [[nodiscard]] bool needsCli() const { return method > AwsMethod::Process; }
    //! botocore's name for it, as "aws configure list" shows it, and the profile: "sso (work)". Empty for Entered.
    [[nodiscard]] QString name() const;
    //! The setting or feature that \c method stands for: "mfa_serial".
    [[nodiscard]] QString setting() const;
};

//! An error that arose on this computer, so it has no HTTP status. \a detail must not contain a secret.
[[nodiscard]] Error signInError(const QString &code, const QString &detail = {});

} // namespace dlo::sqs
