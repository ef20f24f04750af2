// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerregistry.h"
#include "brokers/kafka/kafkasettings.h"
#include "brokers/schemaregistry.h"

// The entries of BrokerEndpoint::options, and the settings that follow from an endpoint. Pure; any thread.
namespace dlo::kafka {

namespace option {
inline constexpr QLatin1StringView mechanism("saslMechanism"); //!< of CredentialKind::UserLogin
inline constexpr QLatin1StringView tokenUrl("tokenUrl");
inline constexpr QLatin1StringView scope("scope");
inline constexpr QLatin1StringView audience("audience");
inline constexpr QLatin1StringView extensions("saslExtensions"); //!< "name=value,name=value"
inline constexpr QLatin1StringView awsRegion("region");
inline constexpr QLatin1StringView awsProfile("profile");
inline constexpr QLatin1StringView roleArn("roleArn");
inline constexpr QLatin1StringView roleSessionName("roleSessionName");
inline constexpr QLatin1StringView roleExternalId("roleExternalId");
inline constexpr QLatin1StringView stsRegion("stsRegion");
inline constexpr QLatin1StringView deadLetterPatterns("deadLetterPatterns");
inline constexpr QLatin1StringView retryPatterns("retryPatterns");
inline constexpr QLatin1StringView detectByHeaders("detectByHeaders"); //!< on unless "no"
inline constexpr QLatin1StringView registryUrl("registryUrl");
inline constexpr QLatin1StringView registryUser("registryUser");
inline constexpr QLatin1StringView registryBearer("registryBearer"); //!< "yes": the password is a bearer token
inline constexpr QLatin1StringView registryCaFile("registryCaFile");
inline constexpr QLatin1StringView registryCluster("registryCluster");
inline constexpr QLatin1StringView registryPool("registryPool");
} // namespace option

inline constexpr QLatin1StringView oidcMechanism("OAUTHBEARER");
//! The values of option::mechanism, the default first.
[[nodiscard]] QStringList loginMechanisms();

//! Up to 249 of the characters that Kafka allows.
[[nodiscard]] bool isTopicName(const QString &name);
[[nodiscard]] bool isRoleArn(const QString &text);
//! Of an option as it was typed. The query and a final slash stay: a token endpoint may need them.
[[nodiscard]] QUrl serviceUrlOf(const QString &text);
//! http or https, with a host, and without user info.
[[nodiscard]] bool isServiceUrl(const QString &text);
//! Empty if \a text is not a value of option::extensions.
[[nodiscard]] std::optional<QMap<QString, QString>> parseExtensions(const QString &text);

//! Rejected: "bad-option", or clienterror::noTokenUrl.
[[nodiscard]] Result<KafkaSettings> settingsOf(const BrokerEndpoint &endpoint);
[[nodiscard]] bool registryHasLogin(const QMap<QString, QString> &options);
//! Empty without option::registryUrl.
[[nodiscard]] std::optional<SchemaRegistryOptions> registryOptionsOf(const BrokerEndpoint &endpoint);

} // namespace dlo::kafka
