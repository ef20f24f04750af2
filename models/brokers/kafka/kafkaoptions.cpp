// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkaoptions.h"

#include "brokers/adaptererrors.h"
#include "brokers/kafka/kafkaaddress.h"
#include "brokers/kafka/kafkaerrortext.h"
#include "brokers/signin/secretcommand.h"
#include "brokers/tlssettings.h"
#include "brokers/typedcredential.h"
#include "brokers/urlinput.h"
#include "base/core/errorcode.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

namespace {

//! In the order of loginMechanisms().
constexpr std::array loginModes{SaslMode::Plain, SaslMode::ScramSha256, SaslMode::ScramSha512, SaslMode::Oidc};

std::optional<SaslMode> saslModeOf(const BrokerEndpoint &endpoint)
{
    switch (endpoint.credential.kind) {
    case CredentialKind::None:
        return SaslMode::None;
    case CredentialKind::Token:
    case CredentialKind::ApiKey:
        return SaslMode::Token;
    case CredentialKind::AccessKey:
    case CredentialKind::Ambient:
        return SaslMode::MskIam;
    case CredentialKind::UserLogin:
        break;
    }
    const QStringList names = loginMechanisms();
    const qsizetype at = names.indexOf(endpoint.options.value(option::mechanism, names.first()));
    return at < 0 ? std::nullopt : std::optional(loginModes.at(size_t(at)));
}

std::expected<Credential, QString> registryTokenOf(const BrokerEndpoint &endpoint)
{
    return typedCredential(CredentialKind::Token, {}, endpoint.credential.registryPassword.reveal());
}

} // namespace

QStringList loginMechanisms()
{
    return {u"PLAIN"_s, u"SCRAM-SHA-256"_s, u"SCRAM-SHA-512"_s, oidcMechanism};
}

bool isTopicName(const QString &name)
{
    static const QRegularExpression form(u"\\A[A-Za-z0-9._-]{1,249}\\z"_s);
    return form.match(name).hasMatch() && name != "."_L1 && name != ".."_L1;
}

bool isRoleArn(const QString &text)
{
    static const QRegularExpression form(uR"(\Aarn:[a-z-]+:iam::\d{12}:role/[!-~]+\z)"_s);
    return form.match(text).hasMatch();
}

QUrl serviceUrlOf(const QString &text)
{
    return UrlInput::complete(text, UrlInput::webSchemes());
}

bool isServiceUrl(const QString &text)
{
    const QUrl url = serviceUrlOf(text);
    return url.isValid() && (url.scheme() == "https"_L1 || url.scheme() == "http"_L1) && !url.host().isEmpty()
        && url.userInfo().isEmpty();
}

std::optional<QMap<QString, QString>> parseExtensions(const QString &text)
{
    QMap<QString, QString> extensions;
    for (const QString &pair : text.split(u',', Qt::SkipEmptyParts)) {
        const QString name = pair.section(u'=', 0, 0).trimmed();
        const QString value = pair.section(u'=', 1).trimmed();
        if (name.isEmpty() || value.isEmpty())
            return std::nullopt;
        extensions.insert(name, value);
    }
    return extensions;
}

Result<KafkaSettings> settingsOf(const BrokerEndpoint &endpoint)
{
    const auto &options = endpoint.options;
    const auto mode = saslModeOf(endpoint);
    if (!mode)
        return fail(adapter::rejected(ErrorCode::BadOption, option::mechanism));
    const auto extensions = parseExtensions(options.value(option::extensions));
    if (!extensions)
        return fail(adapter::rejected(ErrorCode::BadOption, option::extensions));
    if (mode == SaslMode::Oidc && !isServiceUrl(options.value(option::tokenUrl)))
        return fail(adapter::rejected(clienterror::noTokenUrl));
    if (options.value(option::registryBearer) == "yes"_L1) {
        if (const auto token = registryTokenOf(endpoint); !token)
            return fail(adapter::rejected(ErrorCode::BadToken, u"Schema Registry: "_s + token.error()));
    }
    return KafkaSettings{.bootstrap = bootstrapServers(endpoint.url),
                         .encrypted = isEncrypted(endpoint.url),
                         .tls = endpoint.tls,
                         .sasl = *mode,
                         .credential = endpoint.credential,
                         .secretCommand = SecretCommand::of(endpoint),
                         .tokenUrl = serviceUrlOf(options.value(option::tokenUrl)),
                         .scope = options.value(option::scope),
                         .audience = options.value(option::audience),
                         .tokenTls = tlssettings::ofService(endpoint, tlssettings::tokenService),
                         .extensions = *extensions,
                         .awsProfile = options.value(option::awsProfile),
                         .awsRole
                         = {.arn = options.value(option::roleArn).toUtf8(),
                            .sessionName = options.value(option::roleSessionName, u"dead-letter-office"_s).toUtf8(),
                            .externalId = options.value(option::roleExternalId).toUtf8()},
                         .stsRegion = options.value(option::stsRegion),
                         .awsRegion = options.value(option::awsRegion)};
}

bool registryHasLogin(const QMap<QString, QString> &options)
{
    return !options.value(option::registryUrl).isEmpty()
        && (!options.value(option::registryUser).isEmpty() || options.value(option::registryBearer) == "yes"_L1);
}

std::optional<SchemaRegistryOptions> registryOptionsOf(const BrokerEndpoint &endpoint)
{
    const auto &options = endpoint.options;
    if (options.value(option::registryUrl).isEmpty())
        return std::nullopt;
    SchemaRegistryOptions registry{.url = serviceUrlOf(options.value(option::registryUrl)),
                                   .logicalCluster = options.value(option::registryCluster),
                                   .identityPool = options.value(option::registryPool),
                                   .tls = tlssettings::ofService(endpoint, tlssettings::registryService)};
    if (options.value(option::registryBearer) == "yes"_L1) {
        registry.bearerToken = registryTokenOf(endpoint).value_or(Credential()).secret;
    } else {
        registry.user = options.value(option::registryUser);
        registry.password = endpoint.credential.registryPassword;
    }
    return registry;
}

} // namespace dlo::kafka
