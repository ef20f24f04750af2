// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "storage/database.h"

#include <tuple>

namespace dlo {

//! BEGIN IMMEDIATE, so that what it reads still holds when it writes. Rolled back unless committed. With \a parent it
//! is a savepoint in that transaction.
class Transaction
{
public:
    explicit Transaction(Database &database, Transaction *parent = nullptr)
        : m_database(database)
        , m_parent(parent)
    { }
    ~Transaction()
    {
        if (!m_open)
            return;
        if (!m_parent)
            std::ignore = run(QStringLiteral("ROLLBACK")); // SQLite may have done so already
        else if (!run(QStringLiteral("ROLLBACK TO part")) || !run(QStringLiteral("RELEASE part")))
            m_parent->m_aborted = true;
    }
    Q_DISABLE_COPY_MOVE(Transaction)

    [[nodiscard]] Result<void> begin()
    {
        auto begun = run(m_parent ? QStringLiteral("SAVEPOINT part") : QStringLiteral("BEGIN IMMEDIATE"));
        m_open = begun.has_value();
        return begun;
    }
    [[nodiscard]] Result<void> commit()
    {
        auto committed = run(m_parent ? QStringLiteral("RELEASE part") : QStringLiteral("COMMIT"));
        m_open = m_open && !committed;
        return committed;
    }
    //! SQLite rolled all of it back during a savepoint, as it does on a full disk. Later statements are not part of it.
    [[nodiscard]] bool isAborted() const { return m_aborted; }

private:
    [[nodiscard]] Result<void> run(const QString &sql) { return m_database.run(*m_database.statements().use(sql)); }

    Database &m_database;
    Transaction *m_parent;
    bool m_open = false;
    bool m_aborted = false;
};

} // namespace dlo
