// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/awssettings.h"

#include <array>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

AwsSettings::AwsSettings(AwsEnvironment environment, QString chosenProfile)
    : m_environment(std::move(environment))
    , m_chosenProfile(std::move(chosenProfile))
    , m_profiles(AwsProfiles::read(m_environment))
{ }

QString AwsSettings::namedProfile() const
{
    if (!m_chosenProfile.isEmpty())
        return m_chosenProfile;
    const auto older = m_environment.variable(u"AWS_DEFAULT_PROFILE"_s);
    return older.isEmpty() ? m_environment.variable(u"AWS_PROFILE"_s) : older;
}

QString AwsSettings::profile() const
{
    const QString name = namedProfile();
    return name.isEmpty() ? u"default"_s : name;
}

QString AwsSettings::setting(const QString &variable, const QString &key) const
{
    const QString value = m_environment.variable(variable).trimmed();
    return value.isEmpty() && m_profiles ? QString::fromUtf8(m_profiles->value(profile(), key)) : value;
}

bool AwsSettings::flag(const QString &variable, const QString &key) const
{
    return setting(variable, key).compare("true"_L1, Qt::CaseInsensitive) == 0;
}

QString AwsSettings::region() const
{
    const QString first = m_environment.variable(u"AWS_REGION"_s).trimmed();
    return first.isEmpty() ? setting(u"AWS_DEFAULT_REGION"_s, u"region"_s) : first;
}

QString AwsSettings::caBundle() const
{
    return m_environment.withHome(setting(u"AWS_CA_BUNDLE"_s, u"ca_bundle"_s));
}

QUrl AwsSettings::endpoint(AwsService service, const QString &region, EndpointVariant variant) const
{
    if (!flag(u"AWS_IGNORE_CONFIGURED_ENDPOINT_URLS"_s, u"ignore_configured_endpoint_urls"_s)) {
        constexpr std::array ids{"sqs"_L1, "sts"_L1, "cloudwatch"_L1};
        const QString id = ids.at(std::size_t(service));
        QStringList urls{m_environment.variable(u"AWS_ENDPOINT_URL_"_s + id.toUpper()),
                         m_environment.variable(u"AWS_ENDPOINT_URL"_s)};
        if (m_profiles) {
            urls << QString::fromUtf8(m_profiles->serviceValue(profile(), id + ".endpoint_url"_L1))
                 << QString::fromUtf8(m_profiles->value(profile(), u"endpoint_url"_s));
        }
        urls.removeAll(QString());
        if (!urls.isEmpty())
            return QUrl(urls.first(), QUrl::StrictMode);
    }
    return serviceUrl(
        service, region,
        {.fips = variant.fips || flag(u"AWS_USE_FIPS_ENDPOINT"_s, u"use_fips_endpoint"_s),
         .dualStack = variant.dualStack || flag(u"AWS_USE_DUALSTACK_ENDPOINT"_s, u"use_dualstack_endpoint"_s)});
}

Result<AwsSource> AwsSettings::source() const
{
    const bool usesVariables = m_chosenProfile.isEmpty();
    if (usesVariables) {
        if (const auto keys = keysOf(m_environment); !keys.isEmpty())
            return AwsSource{.method = AwsMethod::Environment, .keys = keys};
        // Falling back to a profile would sign as somebody else.
        if (!m_environment.variable(u"AWS_ACCESS_KEY_ID"_s).isEmpty())
            return fail(signInError(u"environment-incomplete"_s));
    }
    if (!m_profiles)
        return fail(m_profiles.error());
    const QString name = profile();
    if (!m_profiles->has(name) && !namedProfile().isEmpty())
        return fail(signInError(u"no-such-profile"_s, name));
    if (usesVariables && !m_profiles->assumesRole(name)
        && !m_environment.variable(u"AWS_WEB_IDENTITY_TOKEN_FILE"_s).isEmpty())
        return AwsSource{.method = AwsMethod::WebIdentity};
    const auto found = m_profiles->source(name, m_environment);
    if (!found)
        return fail(found.error());
    return *found ? Result<AwsSource>(**found) : sourceOutsideProfiles();
}

Result<AwsSource> AwsSettings::sourceOutsideProfiles() const
{
    for (const auto &name : {u"AWS_CONTAINER_CREDENTIALS_RELATIVE_URI"_s, u"AWS_CONTAINER_CREDENTIALS_FULL_URI"_s}) {
        if (!m_environment.variable(name).isEmpty())
            return AwsSource{.method = AwsMethod::Container};
    }
    if (m_environment.variable(u"AWS_EC2_METADATA_DISABLED"_s).compare("true"_L1, Qt::CaseInsensitive) == 0)
        return fail(signInError(u"no-credentials"_s));
    return AwsSource{.method = AwsMethod::Instance};
}

} // namespace dlo::sqs
