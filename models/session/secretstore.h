// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"
#include "base/core/secret.h"

#include <QCoroTask>
#include <QHash>
#include <QObject>

namespace dlo {

enum class SecretOperation : std::uint8_t
{
    Read,
    Save,
    Remove,
};

//! There is no keychain, or it does not respond. \a reason: the system's words.
[[nodiscard]] Error noKeychainError(const QString &reason);
//! False for a keychain that is locked or denied access.
[[nodiscard]] bool isNoKeychain(const Error &error);

//! Where passwords and tokens are kept: the OS keychain. Never a file. An interface, so that tests have one in memory.
class SecretStore : public QObject
{
    Q_OBJECT
public:
    using QObject::QObject;
    //! NotFound when there is none; Unavailable "no-keychain" with the reason when there is no keychain.
    virtual QCoro::Task<Result<Secret>> read(QString profileId) = 0;
    virtual QCoro::Task<Result<void>> write(QString profileId, Secret secret) = 0;
    virtual QCoro::Task<Result<void>> remove(QString profileId) = 0;

    //! write() and remove() for callers that do not wait. Their errors are reported by failed().
    void keep(const QString &profileId, const Secret &secret);
    void forget(const QString &profileId);

Q_SIGNALS:
    void failed(dlo::SecretOperation operation, const dlo::Error &error);
};

//! QtKeychain (Secret Service, KWallet, macOS, Windows); the insecure fallback is off. Unavailable "keychain-denied"
//! when the person or the system did not let us in.
class KeychainSecretStore : public SecretStore
{
    Q_OBJECT
public:
    using SecretStore::SecretStore;
    QCoro::Task<Result<Secret>> read(QString profileId) override;
    QCoro::Task<Result<void>> write(QString profileId, Secret secret) override;
    QCoro::Task<Result<void>> remove(QString profileId) override;
};

//! In memory: for tests, and for the practice connection.
class MemorySecretStore : public SecretStore
{
    Q_OBJECT
public:
    using SecretStore::SecretStore;
    QCoro::Task<Result<Secret>> read(QString profileId) override;
    QCoro::Task<Result<void>> write(QString profileId, Secret secret) override;
    QCoro::Task<Result<void>> remove(QString profileId) override;

private:
    QHash<QString, Secret> m_secrets;
};

} // namespace dlo
