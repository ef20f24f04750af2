// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sqs/awsfile.h"
#include "brokers/sqs/sqssigv4.h"

#include <QMap>
#include <QUrl>

#include <optional>

namespace dlo::sqs {

//! What the process environment and the home folder give. A value, so that tests bring their own.
struct AwsEnvironment
{
    QMap<QString, QString> variables = {};
    QString home = {};

    [[nodiscard]] static AwsEnvironment ofThisProcess();

    [[nodiscard]] QString variable(const QString &name) const { return variables.value(name); }
    //! AWS_CONFIG_FILE, AWS_SHARED_CREDENTIALS_FILE, or their places in ~/.aws.
    [[nodiscard]] QString configPath() const;
    [[nodiscard]] QString credentialsPath() const;
    //! The cached token of an SSO session: ~/.aws/sso/cache/<SHA-1 of its name or start address>.json.
    [[nodiscard]] QString ssoCachePath(const QByteArray &session) const;
    //! Where the service \a service ("STS", "SSO") is called instead of at AWS: AWS_ENDPOINT_URL_<SERVICE>,
    //! AWS_ENDPOINT_URL, unless AWS_IGNORE_CONFIGURED_ENDPOINT_URLS is true.
    [[nodiscard]] QUrl endpointOf(const QString &service) const;
};

//! A role that is taken on with other credentials: brokers-http.md section 2.9, and the STS call AssumeRole.
struct AwsRole
{
    QByteArray arn = {};
    QByteArray sessionName = {};
    QByteArray externalId = {};
    int seconds = 3600; //!< 900 to 43,200
};

//! Credentials for one account and role of an SSO session whose token a login left in a file.
struct AwsSso
{
    QByteArray cacheName = {}; //!< name of the session, or the start address of the older form
    QByteArray region = {};
    QByteArray accountId = {};
    QByteArray roleName = {};
};

//! Where the credentials of a profile come from: keys or an SSO session, and the roles taken on with them, in order.
struct AwsSource
{
    AwsKeys keys = {};
    std::optional<AwsSso> sso = std::nullopt;
    std::vector<AwsRole> roles = {};
    QByteArray region = {}; //!< of the profile, for STS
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
    /*! Where \a profile has its credentials from, in botocore's order: a role, SSO, keys in the credentials file,
       credential_process, keys in the config file. Error Auth, serverText naming the profile: "no-such-profile",
       "no-credentials" (it has none), "profile-incomplete" (half of a pair, or of the members of SSO), "profile-loop",
       "unsupported-source" (credential_process, a web identity, a credential_source other than Environment, a role that
       wants a second factor; serverText names the key too). */
    [[nodiscard]] Result<AwsSource> source(const QString &profile, const AwsEnvironment &environment) const;

private:
    [[nodiscard]] Result<AwsSource> sourceAt(const QString &profile, const AwsEnvironment &environment,
                                             QStringList visited) const;
    [[nodiscard]] Result<AwsSource> roleSource(const QString &profile, const AwsEnvironment &environment,
                                               const QStringList &visited) const;
    [[nodiscard]] Result<AwsSource> ssoSource(const QString &profile) const;

    QMap<QString, AwsSection> m_profiles;
    QMap<QString, AwsSection> m_credentials; //!< of the credentials file alone
    QMap<QString, AwsSection> m_sessions; //!< by name
};

//! AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN; empty when the first two are not both there.
[[nodiscard]] AwsKeys keysOf(const AwsEnvironment &environment);

} // namespace dlo::sqs
