// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sqs/awsfile.h"
#include "brokers/sqs/awssource.h"

#include <QMap>
#include <QUrl>

#include <optional>

namespace dlo::sqs {

//! The profiles, one a line, for which this program's ancestors are waiting for credentials.
inline constexpr QLatin1StringView profileChainVariable("DLO_AWS_PROFILE_CHAIN");

//! What the process environment and the home folder give. A value, so that tests bring their own.
struct AwsEnvironment
{
    QMap<QString, QString> variables = {}; //!< AWS_*, PATH and profileChainVariable
    QString home = {};

    [[nodiscard]] static AwsEnvironment ofThisProcess();

    [[nodiscard]] QString variable(const QString &name) const { return variables.value(name); }
    //! AWS_CONFIG_FILE, AWS_SHARED_CREDENTIALS_FILE, or their places in ~/.aws.
    [[nodiscard]] QString configPath() const;
    [[nodiscard]] QString credentialsPath() const;
    //! Expands a leading "~".
    [[nodiscard]] QString withHome(const QString &path) const;
};

/*! The profiles of both files. Of a key that both have, the credentials file's counts. Reads files, which are small;
   any thread. */
class AwsProfiles
{
public:
    //! Errors of AwsFile::read().
    [[nodiscard]] static Result<AwsProfiles> read(const AwsEnvironment &environment);

    [[nodiscard]] bool has(const QString &profile) const { return m_profiles.contains(profile); }
    [[nodiscard]] QByteArray value(const QString &profile, const QString &key) const;
    //! From the "services" section that \a profile names: "sqs.endpoint_url".
    [[nodiscard]] QByteArray serviceValue(const QString &profile, const QString &key) const;
    //! With other credentials, not with a web identity.
    [[nodiscard]] bool assumesRole(const QString &profile) const;
    /*! Where \a profile gets its credentials, in botocore's order: a role, a web identity, SSO, keys in the credentials
       file, login_session, credential_process, keys in the config file. Empty: it has none. Error Auth, serverText
       naming the profile: "no-such-profile" (a role's source), "profile-incomplete", "profile-loop";
       "no-credentials". */
    [[nodiscard]] Result<std::optional<AwsSource>> source(const QString &profile,
                                                          const AwsEnvironment &environment) const;

private:
    [[nodiscard]] Result<std::optional<AwsSource>> ownSource(const QString &profile) const;
    [[nodiscard]] Result<AwsSource> roleSource(const QString &profile, const AwsEnvironment &environment,
                                               QStringList visited) const;
    [[nodiscard]] Result<AwsSource> sourceProfile(const QString &profile, const AwsEnvironment &environment,
                                                  const QStringList &visited) const;

    QMap<QString, AwsSection> m_profiles;
    QMap<QString, AwsSection> m_credentials; //!< of the credentials file alone
    QMap<QString, AwsSection> m_services; //!< by name
};

//! AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN; empty when the first two are not both there.
[[nodiscard]] AwsKeys keysOf(const AwsEnvironment &environment);

} // namespace dlo::sqs
