// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/trashchoice.h"

#include "journal/trash/trashencryption.h"
#include "session/profilestore.h"
#include "session/secretstore.h"

namespace dlo {

namespace {

QCoro::Task<Result<Secret>> readTrashSecret(QPointer<SecretStore> secrets, QString entry)
{
    if (!secrets)
        co_return fail(noKeychainError({}));
    co_return co_await secrets->read(entry);
}

QCoro::Task<Result<void>> writeTrashSecret(QPointer<SecretStore> secrets, QString entry, Secret secret)
{
    if (!secrets)
        co_return fail(noKeychainError({}));
    co_return co_await secrets->write(entry, secret);
}

} // namespace

bool encryptsTrash(const ConnectionProfile *profile)
{
    return !profile || profile->options.value(encryptTrashOption) != u"no";
}

void setUpTrashEncryption(Journal &journal, ProfileStore &profiles, SecretStore &secrets)
{
    const QPointer store(&profiles);
    TrashEncryption::of(journal).setBackend(
        {.encrypts = [store](const QString &id) { return encryptsTrash(store ? store->find(id) : nullptr); },
         .readSecret = std::bind_front(readTrashSecret, QPointer(&secrets)),
         .writeSecret = std::bind_front(writeTrashSecret, QPointer(&secrets))});
}

} // namespace dlo
