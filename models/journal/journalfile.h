// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/secret.h"
#include "journal/instancelock.h"
#include "journal/journalsql.h"
#include "base/storage/transaction.h"

#include <QSet>

#include <optional>

namespace dlo {

/*! This instance's connection to the journal, and the recovery policy: an unusable file is reported and left alone
    until the user sets it aside. Only on the journal's worker. */
class JournalFile
{
public:
    explicit JournalFile(QString path);

    //! Opens the file, or checks that the open one is still in place. Called before every use, so that the journal
    //! recovers from a full disk or a folder that was not mounted.
    [[nodiscard]] Result<void> open();
    void close();
    //! If \a error says that the open file is damaged, the file is not used again until keepAside().
    void noteFailure(const Error &error);
    //! See Journal::keepAside().
    [[nodiscard]] Result<QString> keepAside();

    [[nodiscard]] const QString &path() const { return m_path; }
    //! Why the file cannot be used, as open() last found it.
    [[nodiscard]] const std::optional<Error> &trouble() const { return m_trouble; }
    //! See Journal::idKey(). Stays when the file is closed.
    [[nodiscard]] const Secret &idKey() const { return m_idKey; }

    //! Who is recorded for new actions: the team's database role, or else the operating system's user.
    [[nodiscard]] QString who() const;
    void setTeamRole(const QString &role) { m_teamRole = role; }

    // The rest needs an open file.
    //! Before the first action, because damage could hide that a message was sent. open() checks only a small file, or
    //! one that was not closed cleanly, so that a command that only reads does not pay for the whole journal.
    [[nodiscard]] Result<void> checkIntegrity();
    [[nodiscard]] Database &database() { return m_database; }
    [[nodiscard]] SqlQuery query(const QString &sql, const QVariantList &values = {})
    {
        return {m_database, sql, values};
    }
    //! Runs \a work in a write transaction. Only an Unavailable error rolls it back; a refusal is committed.
    template <typename Work>
    [[nodiscard]] std::invoke_result_t<Work> transact(Work work)
    {
        Transaction transaction(m_database);
        if (const auto begun = transaction.begin(); !begun)
            return fail(begun.error());
        auto result = work();
        if (!result && result.error().kind == ErrorKind::Unavailable)
            return result;
        if (const auto committed = transaction.commit(); !committed)
            return fail(committed.error());
        return result;
    }

    //! This instance's value in the `owner` columns.
    [[nodiscard]] const QString &owner() const { return m_lock->id(); }
    //! Is a living instance working on the row of \a owner? \a entry: its id, if the row is an entry.
    [[nodiscard]] bool isWorkedOn(const QString &owner, qint64 entry = 0) const;
    //! Our entries whose last step could not be written: nobody works on them any more, whatever the file says.
    [[nodiscard]] QSet<qint64> &lostEntries() { return m_lostEntries; }

private:
    [[nodiscard]] Result<void> connect();

    QString m_path;
    QString m_teamRole;
    std::unique_ptr<InstanceLock> m_lock;
    Database m_database;
    QByteArray m_identity; //!< of the open file
    std::optional<Error> m_trouble;
    bool m_isDamaged = false;
    bool m_isCheckDue = false;
    Secret m_idKey;
    QSet<qint64> m_lostEntries;
};

} // namespace dlo
