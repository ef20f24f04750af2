// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/credential.h"
#include "base/core/httpclient.h"

#include <QMap>
#include <QStringList>
#include <QUrl>

#include <chrono>

namespace dlo {
class SecretCommand;
}

namespace dlo::kafka {

enum class SaslMode : std::uint8_t
{
    None,
    Plain,
    ScramSha256,
    ScramSha512,
    Token, //!< OAUTHBEARER with a fixed token
    Oidc, //!< OAUTHBEARER with the client credentials grant
    MskIam, //!< OAUTHBEARER with a SigV4 presigned URL
};

//! How long produce() retries a record before it reports a timeout.
inline constexpr std::chrono::milliseconds deliveryTimeout = std::chrono::seconds(30);

struct MskRole
{
    QByteArray arn = {};
    QByteArray sessionName = {};
    QByteArray externalId = {};
};

struct KafkaSettings
{
    QStringList bootstrap = {}; //!< host:port
    bool encrypted = false;
    TlsOptions tls = {};
    SaslMode sasl = SaslMode::None;
    //! User and password; Token: the token; Oidc: client ID and secret; MskIam: AccessKey or Ambient.
    Credential credential = {};
    std::shared_ptr<SecretCommand> secretCommand = {}; //!< gives the credential's secret; only for the GUI thread
    QUrl tokenUrl = {}; //!< Oidc; https, or http on loopback
    QString scope = {}; //!< Oidc
    QString audience = {}; //!< Oidc
    TlsOptions tokenTls = {}; //!< for the token URL and for AWS
    QMap<QString, QString> extensions = {}; //!< SASL extensions of Token and Oidc, such as logicalCluster
    QString awsProfile = {};
    MskRole awsRole = {}; //!< assumed if it has an ARN
    QString stsRegion = {}; //!< for that role; empty: the cluster's
    QString awsRegion = {}; //!< empty: from the first bootstrap host, else from the AWS settings
    QString clientId = QStringLiteral("dead-letter-office");
    std::chrono::milliseconds timeout = std::chrono::seconds(15); //!< of a request, and of a fetch without progress
    std::chrono::milliseconds produceTimeout = deliveryTimeout; //!< tests shorten it
};

} // namespace dlo::kafka
