// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/workspace/namedsecretstore.h"

#include "session/secretstore.h"

#include <QPointer>

namespace dlo {

NamedSecretStore::NamedSecretStore(SecretStore &secrets)
    : m_secrets(secrets)
{ }

QCoro::Task<Result<NamedSecrets>> NamedSecretStore::read(ConnectionProfile profile, NamedSecrets given)
{
    const QPointer self(this);
    const QStringList names = namedsecrets::namesIn(profile.options);
    NamedSecrets found;
    for (const QString &name : names) {
        const QString entry = namedsecrets::keychainEntry(profile.id, name);
        Result<Secret> secret = given.value(name, m_entered.value(entry));
        if (secret->isEmpty())
            secret = co_await m_secrets.read(entry);
        if (!self || !secret)
            co_return fail(secret.error_or(closedError()));
        found.insert(name, *secret);
    }
    co_return found;
}

void NamedSecretStore::set(const QString &profileId, const NamedSecrets &secrets, bool remember)
{
    for (const auto &[name, secret] : secrets.asKeyValueRange()) {
        const QString entry = namedsecrets::keychainEntry(profileId, name);
        m_entered.insert(entry, secret);
        if (remember)
            m_secrets.keep(entry, secret);
    }
}

void NamedSecretStore::removeUnused(const ConnectionProfile &before, const QMap<QString, QString> &options)
{
    const QStringList used = namedsecrets::namesIn(options);
    for (const QString &name : namedsecrets::namesIn(before.options)) {
        if (used.contains(name))
            continue;
        const QString entry = namedsecrets::keychainEntry(before.id, name);
        m_entered.remove(entry);
        m_secrets.forget(entry);
    }
}

} // namespace dlo
