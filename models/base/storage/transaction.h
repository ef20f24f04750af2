// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/storage/database.h"

#include <tuple>

namespace dlo {

//! BEGIN IMMEDIATE, so that what it reads still holds when it writes. Rolled back unless committed.
class Transaction
{
public:
    explicit Transaction(Database &database)
        : m_database(database)
    { }
    ~Transaction()
    {
        if (m_open)
            std::ignore = m_database.run(QStringLiteral("ROLLBACK"), {}); // SQLite may have done so already
    }
    Q_DISABLE_COPY_MOVE(Transaction)

    [[nodiscard]] Result<void> begin()
    {
        auto begun = m_database.run(QStringLiteral("BEGIN IMMEDIATE"), {});
        m_open = begun.has_value();
        return begun;
    }
    [[nodiscard]] Result<void> commit()
    {
        auto committed = m_database.run(QStringLiteral("COMMIT"), {});
        m_open = m_open && !committed;
        return committed;
    }

private:
    Database &m_database;
    bool m_open = false;
};

} // namespace dlo
