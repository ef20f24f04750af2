// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/awsprofiles.h"

#include <QCryptographicHash>
#include <QDir>
#include <QProcessEnvironment>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

constexpr qsizetype deepestChain = 8; //!< of profiles that name one another

Error problem(const QString &code, const QString &words)
{
    return {.kind = ErrorKind::Auth, .code = code, .serverText = words};
}

int secondsOf(const QByteArray &text)
{
    bool ok = false;
    const int seconds = text.toInt(&ok);
    return ok ? std::clamp(seconds, 900, 43'200) : 3600;
}

//! Replaces $NAME and ${NAME}; a variable that is not set stays as written.
QString withVariables(const QString &path, const QProcessEnvironment &process)
{
    static const QRegularExpression reference(uR"(\$(?|(\w+)|\{([^}]*)\}))"_s);
    QString expanded;
    qsizetype done = 0;
    for (const auto &match : reference.globalMatch(path)) {
        expanded += path.mid(done, match.capturedStart() - done) + process.value(match.captured(1), match.captured());
        done = match.capturedEnd();
    }
    return expanded + path.mid(done);
}

QString withHome(const QString &path, const QString &home)
{
    return path == u"~" || path.startsWith("~/"_L1) ? home + path.mid(1) : path;
}

bool hasKeys(const AwsSection &section)
{
    return !section.value(u"aws_access_key_id"_s).isEmpty() || !section.value(u"aws_secret_access_key"_s).isEmpty();
}

Result<AwsKeys> keysIn(const AwsSection &section, const QString &profile)
{
    const auto id = section.value(u"aws_access_key_id"_s);
    const auto secret = section.value(u"aws_secret_access_key"_s);
    const auto token = section.value(u"aws_security_token"_s, section.value(u"aws_session_token"_s));
    // A line break means that indentation made the following lines a part of the value.
    if (id.isEmpty() || secret.isEmpty() || id.contains('\n') || secret.contains('\n') || token.contains('\n'))
        return fail(problem(u"profile-incomplete"_s, profile));
    return AwsKeys{.accessKeyId = id, .secretKey = Secret(secret), .sessionToken = Secret(token)};
}

} // namespace

AwsEnvironment AwsEnvironment::ofThisProcess()
{
    AwsEnvironment environment{.home = QDir::homePath()};
    const auto process = QProcessEnvironment::systemEnvironment();
    for (const auto &name : process.keys()) {
        if (name.startsWith("AWS_"_L1))
            environment.variables.insert(name, process.value(name));
    }
    for (const auto &name : {u"AWS_CONFIG_FILE"_s, u"AWS_SHARED_CREDENTIALS_FILE"_s}) {
        if (process.contains(name))
            environment.variables.insert(name, withVariables(process.value(name), process));
    }
    return environment;
}

QString AwsEnvironment::configPath() const
{
    const auto path = variable(u"AWS_CONFIG_FILE"_s);
    return path.isEmpty() ? home + u"/.aws/config"_s : withHome(path, home);
}

QString AwsEnvironment::credentialsPath() const
{
    const auto path = variable(u"AWS_SHARED_CREDENTIALS_FILE"_s);
    return path.isEmpty() ? home + u"/.aws/credentials"_s : withHome(path, home);
}

QString AwsEnvironment::ssoCachePath(const QByteArray &session) const
{
    const auto name = QCryptographicHash::hash(session, QCryptographicHash::Sha1).toHex();
    return home + u"/.aws/sso/cache/"_s + QString::fromLatin1(name) + u".json"_s;
}

QUrl AwsEnvironment::endpointOf(const QString &service) const
{
    if (variable(u"AWS_IGNORE_CONFIGURED_ENDPOINT_URLS"_s).compare("true"_L1, Qt::CaseInsensitive) == 0)
        return {};
    const auto own = variable(u"AWS_ENDPOINT_URL_"_s + service);
    return QUrl(own.isEmpty() ? variable(u"AWS_ENDPOINT_URL"_s) : own, QUrl::StrictMode);
}

AwsKeys keysOf(const AwsEnvironment &environment)
{
    const auto older = environment.variable(u"AWS_SECURITY_TOKEN"_s);
    const auto token = older.isEmpty() ? environment.variable(u"AWS_SESSION_TOKEN"_s) : older;
    AwsKeys keys{.accessKeyId = environment.variable(u"AWS_ACCESS_KEY_ID"_s).toUtf8(),
                 .secretKey = Secret(environment.variable(u"AWS_SECRET_ACCESS_KEY"_s).toUtf8()),
                 .sessionToken = Secret(token.toUtf8())};
    return keys.isEmpty() ? AwsKeys() : keys;
}

Result<AwsProfiles> AwsProfiles::read(const AwsEnvironment &environment)
{
    auto config = AwsFile::read(environment.configPath(), AwsFile::Kind::Config);
    if (!config)
        return fail(config.error());
    auto credentials = AwsFile::read(environment.credentialsPath(), AwsFile::Kind::Credentials);
    if (!credentials)
        return fail(credentials.error());
    AwsProfiles profiles;
    constexpr auto session = "sso-session "_L1;
    for (auto it = config->sections.cbegin(); it != config->sections.cend(); ++it) {
        if (it.key().startsWith(session))
            profiles.m_sessions.insert(it.key().mid(session.size()), it.value());
        else if (!it.key().startsWith("services "_L1))
            profiles.m_profiles.insert(it.key(), it.value());
    }
    profiles.m_credentials = credentials->sections;
    for (auto it = credentials->sections.cbegin(); it != credentials->sections.cend(); ++it)
        profiles.m_profiles[it.key()].insert(it.value());
    return profiles;
}

QByteArray AwsProfiles::value(const QString &profile, const QString &key) const
{
    return m_profiles.value(profile).value(key);
}

Result<AwsSource> AwsProfiles::source(const QString &profile, const AwsEnvironment &environment) const
{
    return sourceAt(profile, environment, {});
}

Result<AwsSource> AwsProfiles::sourceAt(const QString &profile, const AwsEnvironment &environment,
                                        QStringList visited) const
{
    if (!has(profile))
        return fail(problem(u"no-such-profile"_s, profile));
    // A profile may name itself as its source: then its own keys are meant.
    const bool again = visited.contains(profile);
    if (visited.size() >= deepestChain || (again && visited.last() != profile))
        return fail(problem(u"profile-loop"_s, profile));
    visited += profile;
    const AwsSection settings = m_profiles.value(profile);
    // As the source of another profile's role, keys count before a role of this one.
    const bool keysFirst = visited.size() > 1 && hasKeys(settings);
    if (!value(profile, u"role_arn"_s).isEmpty() && !again && !keysFirst)
        return roleSource(profile, environment, visited);
    if (settings.contains(u"sso_account_id"_s) || settings.contains(u"sso_role_name"_s))
        return ssoSource(profile);
    // Keys and session token come from one file, never from both.
    const AwsSection shared = m_credentials.value(profile);
    if (!hasKeys(shared) && !value(profile, u"credential_process"_s).isEmpty())
        return fail(problem(u"unsupported-source"_s, profile + u": credential_process"_s));
    if (!hasKeys(settings))
        return fail(problem(again ? u"profile-loop"_s : u"no-credentials"_s, profile));
    return keysIn(hasKeys(shared) ? shared : settings, profile).transform([&](const AwsKeys &keys) {
        return AwsSource{.keys = keys, .region = value(profile, u"region"_s)};
    });
}

Result<AwsSource> AwsProfiles::roleSource(const QString &profile, const AwsEnvironment &environment,
                                          const QStringList &visited) const
{
    for (const auto &key : {u"mfa_serial"_s, u"web_identity_token_file"_s}) {
        if (!value(profile, key).isEmpty())
            return fail(problem(u"unsupported-source"_s, profile + u": "_s + key));
    }
    Result<AwsSource> source = AwsSource();
    const auto from = QString::fromUtf8(value(profile, u"source_profile"_s));
    const auto other = value(profile, u"credential_source"_s);
    if (!from.isEmpty()) {
        source = sourceAt(from, environment, visited);
    } else if (other == "Environment") {
        source->keys = keysOf(environment);
        if (source->keys.isEmpty())
            return fail(problem(u"no-credentials"_s, profile));
    } else if (!other.isEmpty()) {
        return fail(problem(u"unsupported-source"_s, profile + u": credential_source"_s));
    } else {
        return fail(problem(u"profile-incomplete"_s, profile));
    }
    if (!source)
        return source;
    const auto name = value(profile, u"role_session_name"_s);
    source->roles.push_back({.arn = value(profile, u"role_arn"_s),
                             .sessionName = name.isEmpty() ? QByteArray("dead-letter-office") : name,
                             .externalId = value(profile, u"external_id"_s),
                             .seconds = secondsOf(value(profile, u"duration_seconds"_s))});
    if (const auto region = value(profile, u"region"_s); !region.isEmpty())
        source->region = region;
    return source;
}

Result<AwsSource> AwsProfiles::ssoSource(const QString &profile) const
{
    const auto session = value(profile, u"sso_session"_s);
    const auto shared = m_sessions.value(QString::fromUtf8(session));
    AwsSso sso{.cacheName = session.isEmpty() ? value(profile, u"sso_start_url"_s) : session,
               .region = session.isEmpty() ? value(profile, u"sso_region"_s) : shared.value(u"sso_region"_s),
               .accountId = value(profile, u"sso_account_id"_s),
               .roleName = value(profile, u"sso_role_name"_s)};
    if (sso.region.isEmpty() || sso.accountId.isEmpty() || sso.roleName.isEmpty())
        return fail(problem(u"profile-incomplete"_s, profile));
    return AwsSource{.sso = std::move(sso), .region = value(profile, u"region"_s)};
}

} // namespace dlo::sqs
