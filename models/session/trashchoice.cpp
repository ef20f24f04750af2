// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/trashchoice.h"

#include "journal/trash/trashencryption.h"
#include "session/profilestore.h"
#include "session/secretstore.h"

using namespace Qt::StringLiterals;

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

TrashChoice trashChoiceOf(const ConnectionProfile *profile)
{
    if (profile && !profile->options.contains(encryptTrashOption))
        return TrashChoice::Undecided;
    return profile && profile->options.value(encryptTrashOption) == u"yes" ? TrashChoice::Encrypt
                                                                           : TrashChoice::LeaveOut;
}

void setUpTrashEncryption(Journal &journal, ProfileStore &profiles, SecretStore &secrets)
{
    const QPointer store(&profiles);
    const auto save = [store](const QString &connection, TrashChoice choice) {
        const auto change = [choice](QMap<QString, QString> &options) {
            options.insert(encryptTrashOption, choice == TrashChoice::Encrypt ? u"yes"_s : u"no"_s);
        };
        return store ? store->changeOptions(connection, change) : Result<void>();
    };
    TrashEncryption::of(journal).setBackend(
        {.choiceOf = [store](const QString &id) { return trashChoiceOf(store ? store->find(id) : nullptr); },
         .saveChoice = save,
         .readSecret = std::bind_front(readTrashSecret, QPointer(&secrets)),
         .writeSecret = std::bind_front(writeTrashSecret, QPointer(&secrets))});
}

} // namespace dlo
