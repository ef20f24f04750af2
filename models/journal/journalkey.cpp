// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/journalkey.h"

#include <QRandomGenerator>

#include <array>
#include <tuple>

using namespace Qt::StringLiterals;

namespace dlo::journalkey {

namespace {

constexpr qsizetype keySize = 32; // of HMAC-SHA-256: the hash's own length (RFC 2104, section 3)
constexpr auto selectKey = "SELECT value FROM keys WHERE name='transaction-id'"_L1;

QByteArray randomKey()
{
    std::array<quint32, keySize / sizeof(quint32)> words{};
    QRandomGenerator::system()->fillRange(words.data(), qsizetype(words.size()));
    return {reinterpret_cast<const char *>(words.data()), keySize};
}

} // namespace

//! The first process makes the key, and it is on disk before it is used.
Result<Secret> load(JournalFile &file)
{
    Database &database = file.database();
    const auto added = file.transact([&] {
        const QByteArray key = file.idKey().isEmpty() ? randomKey() : file.idKey().reveal().toByteArray();
        return file.query(u"INSERT OR IGNORE INTO keys VALUES ('transaction-id', ?)"_s, {key}).changedRows();
    });
    if (!added)
        return fail(added.error());
    if (*added) // into the database itself, where salvage() looks
        std::ignore = database.run(u"PRAGMA wal_checkpoint(PASSIVE)"_s);
    const auto key = database.value(selectKey);
    if (!key)
        return fail(key.error());
    if (key->toByteArray().size() != keySize)
        return fail(journalError(u"the transaction ID key is damaged"_s, StorageFault::Corrupt));
    return Secret(key->toByteArray());
}

Secret salvage(const QString &path)
{
    Database database({});
    const QByteArray key
        = database.openForSalvage(path) ? database.value(selectKey).value_or(QVariant()).toByteArray() : QByteArray();
    return key.size() == keySize ? Secret(key) : Secret();
}

} // namespace dlo::journalkey
