// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerregistry.h"

#include <expected>
#include <optional>

namespace dlo {

/*! The credential that the environment has in the variables that the brokers name (CredentialType). Taken out
   of the environment of this process when it is read, so that no child and nobody who lists processes sees it. */
class EnvironmentCredential
{
public:
    //! Before there is a second thread.
    [[nodiscard]] static EnvironmentCredential take(const BrokerDescriptors &brokers = brokerDescriptors());

    //! Every form in which a secret may be used, to be hidden in output.
    [[nodiscard]] QList<Secret> secrets() const;
    //! Without a final line break. typedCredential() does the rest.
    [[nodiscard]] Secret secret(const QByteArray &variable) const { return m_secrets.value(variable); }
    [[nodiscard]] QString user(const QByteArray &variable) const { return m_users.value(variable); }
    [[nodiscard]] Secret proxyPassword() const { return m_secrets.value(proxyPasswordVariable); }
    static constexpr const char *proxyPasswordVariable = "DLO_PROXY_PASSWORD";
    [[nodiscard]] Secret registryPassword() const { return m_secrets.value(registryPasswordVariable); }
    static constexpr const char *registryPasswordVariable = "DLO_REGISTRY_PASSWORD";
    static constexpr const char *decryptionKeysVariable = "DLO_DECRYPTION_KEYS";

    //! For a connection that proves itself by \a kind as \a user (None: it is not said); nothing when the environment
    //! has none. The error is a sentence: half of a login, a damaged token, or both ways at once with nothing to choose
    //! by.
    [[nodiscard]] std::expected<std::optional<Credential>, QString> forKind(CredentialKind kind, const QString &user,
                                                                            const BrokerDescriptor &broker
                                                                            = defaultDescriptor()) const;

private:
    QMap<QByteArray, Secret> m_secrets; //!< by variable
    QMap<QByteArray, QString> m_users;
};

} // namespace dlo
