// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/journalsql.h"

#include "journal/journalschema.h"

using namespace Qt::StringLiterals;

namespace dlo {

Error journalError(const QString &text, StorageFault fault)
{
    return journalschema::format().error(text, fault);
}

Error journalError(const QSqlError &error)
{
    return journalschema::format().error(error);
}

Error journalConflict(ErrorCode code)
{
    return {.kind = ErrorKind::Conflict, .code = codeName(code), .component = Component::Journal};
}

JournalQuery::JournalQuery(Database &database, const QString &sql, const QVariantList &values)
    : m_query(database.statements().use(sql))
{
    for (int position = 0; const QVariant &value : values) {
        if (const auto *text = get_if<QString>(&value); text != nullptr && text->isNull())
            m_query->bindValue(position++, u""_s);
        else if (const auto *bytes = get_if<QByteArray>(&value); bytes != nullptr && bytes->isNull())
            m_query->bindValue(position++, ""_ba);
        else
            m_query->bindValue(position++, value);
    }
    m_query->exec();
}

Result<void> JournalQuery::result()
{
    const QSqlError error = m_query->lastError();
    return error.isValid() ? fail(journalError(error)) : Result<void>();
}

} // namespace dlo
