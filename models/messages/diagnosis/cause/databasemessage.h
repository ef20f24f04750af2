// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

#include <optional>

namespace dlo {

//! What a database said, apart from the SQL and the rows that a driver or an ORM quotes with it. A value; any thread.
struct DatabaseMessage
{
    //! It ends each statement, so that no decision about another error applies to the cause.
    static constexpr QLatin1StringView marker{" <SQL>"};

    QString statement = {}; //!< in place of statementOf()
    QString withoutSql = {}; //!< the whole exception

    //! Nothing unless quoted SQL is a part of the statementOf() \a exception.
    [[nodiscard]] static std::optional<DatabaseMessage> of(const QString &exception);
};

//! With a placeholder for the duplicate, missing or rejected value that \a message repeats.
[[nodiscard]] QString withoutRowValues(QString message);
//! The part of \a statement that is the name of a constraint or a unique index. Null if it has none.
[[nodiscard]] QStringView constraintIn(QStringView statement);

} // namespace dlo
