// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/signin/namedsecrets.h"
#include "session/connectionprofile.h"

#include <QCoroTask>
#include <QHash>

namespace dlo {

class SecretStore;

//! Credential::named of a workspace's connections: what was entered since the start, or else the keychain's entries.
class NamedSecretStore : public QObject
{
    Q_OBJECT
public:
    explicit NamedSecretStore(SecretStore &secrets);

    //! All that \a profile needs, preferring \a given. The error is the keychain's, for the first that is missing.
    QCoro::Task<Result<NamedSecrets>> read(ConnectionProfile profile, NamedSecrets given);
    //! They last until the program ends, even without \a remember or if the keychain fails.
    void set(const QString &profileId, const NamedSecrets &secrets, bool remember);
    //! Deletes those of \a before that a connection with \a options does not need.
    void removeUnused(const ConnectionProfile &before, const QMap<QString, QString> &options);

private:
    SecretStore &m_secrets;
    QHash<QString, Secret> m_entered; //!< by keychain entry
};

} // namespace dlo
