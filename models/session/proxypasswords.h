// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"
#include "session/connectionprofile.h"
#include "session/secretstore.h"

#include <QCoroTask>
#include <QHash>
#include <QObject>

#include <vector>

namespace dlo {

//! The proxy passwords of the saved connections, or those of their Schema Registries. Each is read from the keychain
//! when it is first needed.
class ProxyPasswords : public QObject
{
    Q_OBJECT
public:
    enum class Service : std::uint8_t
    {
        Proxy,
        Registry
    };
    using Receiver = std::function<void(const Secret &)>;

    explicit ProxyPasswords(SecretStore &secrets, Service service = Service::Proxy);

    [[nodiscard]] static QString keychainEntry(const QString &profileId, Service service = Service::Proxy);
    //! Calls \a receiver now or later, unless this object is destroyed first. An empty password means none.
    void get(const QString &profileId, Receiver receiver);

    //! May outlive this object, and then gives no password.
    [[nodiscard]] ProxyPassword of(const ConnectionProfile &profile);
    //! For TlsOptions::proxy of an HttpClient that is not the broker's.
    [[nodiscard]] ProxyOptions proxyOf(const ConnectionProfile &profile) { return {profile.proxy, of(profile)}; }
    //! Takes effect at once, and lasts until the program ends even if the keychain fails.
    void set(const QString &profileId, const Secret &password);
    void remove(const QString &profileId);

private:
    void deliver(const QString &profileId, const Result<Secret> &read);

    SecretStore &m_secrets;
    Service m_service;
    QHash<QString, Secret> m_known;
    QHash<QString, std::vector<Receiver>> m_waiting;
};

} // namespace dlo
