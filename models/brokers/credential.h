// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/proxysettings.h"
#include "base/core/secret.h"

#include <QMap>
#include <QString>

#include <cstdint>

namespace dlo {

enum class CredentialKind : std::uint8_t
{
    None,
    Token,
    ApiKey,
    UserLogin,
    AccessKey, //!< an id (user) and a secret key
    Ambient, //!< what this machine has for this broker: environment variables and files
};

//! Kinds for which there is nothing to be typed and kept.
[[nodiscard]] constexpr bool needsSecret(CredentialKind kind)
{
    return kind != CredentialKind::None && kind != CredentialKind::Ambient;
}

//! Kinds with a name beside the secret.
[[nodiscard]] constexpr bool hasUser(CredentialKind kind)
{
    return kind == CredentialKind::UserLogin || kind == CredentialKind::AccessKey;
}

//! How a connection proves who it is. Lives in memory only.
struct Credential
{
    CredentialKind kind = CredentialKind::None;
    QString user = {}; //!< for UserLogin, AccessKey
    Secret secret = {}; //!< token, key or password
    ProxyPassword proxyPassword = {}; //!< for the connection's proxy, whatever the kind
    Secret registryPassword = {}; //!< password or token of the connection's Schema Registry
    QMap<QString, Secret> named = {}; //!< further secrets, such as header values and key store passwords
};

} // namespace dlo
