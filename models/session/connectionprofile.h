// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerregistry.h"
#include "brokers/endpointoptions.h"

#include <cstdint>

namespace dlo {

enum class Environment : std::uint8_t
{
    Development,
    Staging,
    Production
};

inline constexpr QLatin1StringView practiceConnectionId{"practice"};

//! How to reach one broker; kept in a file, so it holds no secret.
struct ConnectionProfile
{
    QString id = {}; //!< uuid without braces, made once
    QString name = {};
    QString kind = defaultBrokerKind();
    QUrl url = {};
    CredentialKind credentialKind = CredentialKind::None;
    QString user = {};
    QString caFile = {};
    QString clientCertificateFile = {};
    QString clientKeyFile = {};
    QString proxy = {}; //!< see ProxySettings::parse()
    Environment environment = Environment::Development;
    bool readOnly = false;
    //! From one reading of the depths to the next, in seconds: at least 1, at most an hour.
    int samplePace = 10;
    //! What only this kind of broker knows, see BrokerEndpoint::options. No secrets.
    QMap<QString, QString> options = {};
    static constexpr int slowestSamplePace = 3600;
    //! Only in memory: the practice broker's entry, and one typed on the command line.
    bool temporary = false;
    //! Only in memory: tells a broker from an earlier one at the same address whose dead letters had the same ids. The
    //! practice broker has another one at each start, because it is seeded anew; empty for every other broker.
    QString instance = {};

    [[nodiscard]] BrokerEndpoint endpoint(const Credential &credential) const
    {
        return {.kind = kind,
                .url = url,
                .tls = {.caFile = caFile,
                        .clientCertificateFile = clientCertificateFile,
                        .clientKeyFile = clientKeyFile,
                        .proxy = {proxy, credential.proxyPassword}},
                .credential = credential,
                .options = options};
    }
    bool operator==(const ConnectionProfile &) const = default;
};

[[nodiscard]] inline bool hasReadConsent(const ConnectionProfile &profile)
{
    return profile.options.value(readConsentOption) == u"yes";
}

[[nodiscard]] inline bool isProtected(const ConnectionProfile &profile)
{
    return profile.readOnly || profile.environment == Environment::Production;
}

} // namespace dlo
