// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/secretstore.h"

#include <QHash>

namespace dlo::test {

//! A keychain in memory that can be locked, or can lose what is written.
class LockableKeychain : public SecretStore
{
public:
    // NOLINTBEGIN(performance-unnecessary-value-param): the interface's signature
    QCoro::Task<Result<Secret>> read(QString id) override
    {
        ++reads;
        if (isLocked)
            co_return denied();
        if (!entries.contains(id))
            co_return fail({.kind = ErrorKind::NotFound, .code = QStringLiteral("no-secret")});
        co_return Secret(entries.value(id));
    }
    QCoro::Task<Result<void>> write(QString id, Secret secret) override
    {
        if (isLocked)
            co_return denied();
        entries.insert(id, secret.reveal().toByteArray().chopped(truncates ? 1 : 0));
        co_return Result<void>();
    }
    QCoro::Task<Result<void>> remove(QString id) override
    {
        if (isLocked)
            co_return denied();
        entries.remove(id);
        co_return Result<void>();
    }
    // NOLINTEND(performance-unnecessary-value-param)

    QHash<QString, QByteArray> entries;
    bool isLocked = false;
    bool truncates = false;
    int reads = 0;

private:
    static std::unexpected<Error> denied()
    {
        return fail({.kind = ErrorKind::Unavailable,
                     .code = QStringLiteral("keychain-denied"),
                     .component = Component::Keychain});
    }
};

} // namespace dlo::test
