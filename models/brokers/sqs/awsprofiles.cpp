// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/awsprofiles.h"

#include <QDir>
#include <QProcessEnvironment>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

constexpr qsizetype deepestChain = 8; //!< of profiles that name one another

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
        return fail(signInError(u"profile-incomplete"_s, profile));
    return AwsKeys{.accessKeyId = id, .secretKey = Secret(secret), .sessionToken = Secret(token)};
}

Result<AwsSource> namedSource(const QByteArray &name, const QString &profile, const AwsEnvironment &environment)
{
    const QByteArray lower = name.toLower();
    if (lower == "ec2instancemetadata")
        return AwsSource{.method = AwsMethod::Instance};
    if (lower == "ecscontainer")
        return AwsSource{.method = AwsMethod::Container};
    if (lower != "environment")
        return fail(signInError(u"profile-incomplete"_s, profile));
    const AwsKeys keys = keysOf(environment);
    if (keys.isEmpty())
        return fail(signInError(u"no-credentials"_s));
    return AwsSource{.method = AwsMethod::Environment, .keys = keys};
}

} // namespace

AwsEnvironment AwsEnvironment::ofThisProcess()
{
    AwsEnvironment environment{.home = QDir::homePath()};
    const auto process = QProcessEnvironment::systemEnvironment();
    for (const auto &key : process.keys()) {
        const QString name = process.contains(key.toUpper()) ? key.toUpper() : key; // "Path" on Windows
        if (name.startsWith("AWS_"_L1) || name == "PATH"_L1 || name == profileChainVariable)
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
    return path.isEmpty() ? home + u"/.aws/config"_s : withHome(path);
}

QString AwsEnvironment::credentialsPath() const
{
    const auto path = variable(u"AWS_SHARED_CREDENTIALS_FILE"_s);
    return path.isEmpty() ? home + u"/.aws/credentials"_s : withHome(path);
}

QString AwsEnvironment::withHome(const QString &path) const
{
    return path == u"~" || QDir::fromNativeSeparators(path).startsWith("~/"_L1) ? home + path.mid(1) : path;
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
    constexpr auto services = "services "_L1;
    for (auto it = config->sections.cbegin(); it != config->sections.cend(); ++it) {
        if (it.key().startsWith(services))
            profiles.m_services.insert(it.key().mid(services.size()), it.value());
        else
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

QByteArray AwsProfiles::serviceValue(const QString &profile, const QString &key) const
{
    return m_services.value(QString::fromUtf8(value(profile, u"services"_s))).value(key);
}

bool AwsProfiles::assumesRole(const QString &profile) const
{
    const AwsSection settings = m_profiles.value(profile);
    return settings.contains(u"role_arn"_s) && !settings.contains(u"web_identity_token_file"_s);
}

Result<std::optional<AwsSource>> AwsProfiles::source(const QString &profile, const AwsEnvironment &environment) const
{
    using Found = Result<std::optional<AwsSource>>;
    Found found = assumesRole(profile) ? Found(roleSource(profile, environment, {})) : ownSource(profile);
    if (found && *found)
        (*found)->profile = profile;
    return found;
}

Result<std::optional<AwsSource>> AwsProfiles::ownSource(const QString &profile) const
{
    const AwsSection settings = m_profiles.value(profile);
    const auto withKeys = [&profile](AwsMethod method, const AwsSection &section) {
        return keysIn(section, profile).transform([method](const AwsKeys &keys) {
            return AwsSource{.method = method, .keys = keys};
        });
    };
    if (!settings.value(u"web_identity_token_file"_s).isEmpty())
        return AwsSource{.method = AwsMethod::WebIdentity};
    if (settings.contains(u"sso_account_id"_s) || settings.contains(u"sso_role_name"_s))
        return AwsSource{.method = AwsMethod::Sso};
    // Keys and session token come from one file, never from both.
    if (const AwsSection shared = m_credentials.value(profile); shared.contains(u"aws_access_key_id"_s))
        return withKeys(AwsMethod::CredentialsFile, shared);
    if (settings.contains(u"login_session"_s))
        return AwsSource{.method = AwsMethod::Login};
    if (settings.contains(u"credential_process"_s))
        return AwsSource{.method = AwsMethod::Process, .command = settings.value(u"credential_process"_s)};
    if (hasKeys(settings))
        return withKeys(AwsMethod::ConfigFile, settings);
    return std::nullopt;
}

Result<AwsSource> AwsProfiles::sourceProfile(const QString &profile, const AwsEnvironment &environment,
                                             const QStringList &visited) const
{
    if (!has(profile))
        return fail(signInError(u"no-such-profile"_s, profile));
    // A source's keys come before its own role, so a profile with keys may name itself.
    const bool withKeys = hasKeys(m_profiles.value(profile));
    if (visited.size() >= deepestChain || (visited.contains(profile) && (visited.last() != profile || !withKeys)))
        return fail(signInError(u"profile-loop"_s, profile));
    if (assumesRole(profile) && !withKeys)
        return roleSource(profile, environment, visited);
    const auto found = ownSource(profile);
    if (!found)
        return fail(found.error());
    if (!*found)
        return fail(signInError(u"profile-incomplete"_s, profile));
    AwsSource source = **found;
    source.region = value(profile, u"region"_s);
    return source;
}

Result<AwsSource> AwsProfiles::roleSource(const QString &profile, const AwsEnvironment &environment,
                                          QStringList visited) const
{
    visited += profile;
    const auto from = QString::fromUtf8(value(profile, u"source_profile"_s));
    const auto named = value(profile, u"credential_source"_s);
    if (from.isEmpty() == named.isEmpty())
        return fail(signInError(u"profile-incomplete"_s, profile));
    auto source
        = named.isEmpty() ? sourceProfile(from, environment, visited) : namedSource(named, profile, environment);
    if (!source)
        return source;
    if (!value(profile, u"mfa_serial"_s).isEmpty())
        source->method = AwsMethod::Mfa;
    const auto name = value(profile, u"role_session_name"_s);
    source->roles.push_back({.arn = value(profile, u"role_arn"_s),
                             .sessionName = name.isEmpty() ? QByteArray("dead-letter-office") : name,
                             .externalId = value(profile, u"external_id"_s),
                             .seconds = secondsOf(value(profile, u"duration_seconds"_s))});
    if (const auto region = value(profile, u"region"_s); !region.isEmpty())
        source->region = region;
    return source;
}

} // namespace dlo::sqs
