// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/proxypasswords.h"

#include <QPointer>

using namespace Qt::StringLiterals;

namespace dlo {

ProxyPasswords::ProxyPasswords(SecretStore &secrets, Service service)
    : m_secrets(secrets)
    , m_service(service)
{ }

QString ProxyPasswords::keychainEntry(const QString &profileId, Service service)
{
    return (service == Service::Proxy ? "proxy/"_L1 : "registry/"_L1) + profileId;
}

ProxyPassword ProxyPasswords::of(const ConnectionProfile &profile)
{
    // The saved password belongs to the connection's own proxy, not to the system's.
    if (ProxySettings::parse(profile.proxy).value_or(ProxySettings()).user.isEmpty())
        return {};
    return [self = QPointer(this), id = profile.id](Receiver receiver) {
        if (self)
            self->get(id, std::move(receiver));
        else
            receiver({});
    };
}

void ProxyPasswords::get(const QString &profileId, Receiver receiver)
{
    if (m_known.contains(profileId))
        return receiver(m_known.value(profileId));
    auto &waiting = m_waiting[profileId];
    waiting.push_back(std::move(receiver));
    if (waiting.size() == 1)
        QCoro::connect(m_secrets.read(keychainEntry(profileId, m_service)), this,
                       [this, profileId](const Result<Secret> &read) { deliver(profileId, read); });
}

void ProxyPasswords::deliver(const QString &profileId, const Result<Secret> &read)
{
    // A keychain that is not running yet is asked again. One that the user refused to unlock is not.
    if (!m_known.contains(profileId) && (read || !isNoKeychain(read.error())))
        m_known.insert(profileId, read.value_or(Secret()));
    const Secret password = m_known.value(profileId);
    // Otherwise the proxy or the registry would be blamed for the missing password.
    if (!read && read.error().kind != ErrorKind::NotFound && password.isEmpty())
        Q_EMIT m_secrets.failed(SecretOperation::Read, read.error());
    for (const Receiver &receiver : m_waiting.take(profileId))
        receiver(password);
}

void ProxyPasswords::set(const QString &profileId, const Secret &password)
{
    m_known.insert(profileId, password);
    m_secrets.keep(keychainEntry(profileId, m_service), password);
}

void ProxyPasswords::remove(const QString &profileId)
{
    m_known.insert(profileId, Secret());
    m_secrets.forget(keychainEntry(profileId, m_service));
}

} // namespace dlo
