// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "storage/database.h"
#include "core/errorcode.h"

#include <QVariantList>

#include <type_traits>
#include <vector>

namespace dlo {

//! Unavailable "journal", or another code of Journal::ready().
[[nodiscard]] Error journalError(const QString &text, StorageFault fault = StorageFault::Io);
[[nodiscard]] Error journalError(const QSqlError &error);
[[nodiscard]] Error journalConflict(ErrorCode code);

/*! One execution of a cached prepared statement. After an error it has no rows, and each function that returns a Result
    reports the error. Null strings and byte arrays are bound as empty ones; QVariant() is NULL. The same statement must
    not be in use twice at a time. */
class JournalQuery
{
public:
    JournalQuery(Database &database, const QString &sql, const QVariantList &values);

    [[nodiscard]] bool next() { return m_query->next(); }
    [[nodiscard]] const QSqlQuery &row() { return *m_query; }
    [[nodiscard]] QVariant value(int column) { return m_query->value(column); }
    [[nodiscard]] QVariant value(QAnyStringView column) { return m_query->value(column); }

    [[nodiscard]] Result<void> result();
    //! \a value, unless the statement has failed.
    template <typename T>
    [[nodiscard]] Result<T> result(T value)
    {
        return result().transform([&value] { return std::move(value); });
    }
    [[nodiscard]] Result<bool> hasRow() { return result(next()); }
    //! The first column of the first row; 0 without a row.
    [[nodiscard]] Result<qint64> number() { return result(next() ? value(0).toLongLong() : 0); }
    [[nodiscard]] Result<bool> changedRows() { return result(m_query->numRowsAffected() > 0); }
    [[nodiscard]] Result<qint64> insertedId() { return result(m_query->lastInsertId().toLongLong()); }
    //! What \a read makes of each row.
    template <typename Read>
    [[nodiscard]] auto list(Read read)
    {
        std::vector<std::invoke_result_t<Read, const QSqlQuery &>> rows;
        while (next())
            rows.push_back(read(row()));
        return result(std::move(rows));
    }

private:
    Statements::Use m_query;
};

} // namespace dlo
