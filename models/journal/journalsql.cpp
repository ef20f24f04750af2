// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/journalsql.h"

#include "journal/journalschema.h"

namespace dlo {

Error journalError(const QString &text, StorageFault fault)
{
    return journalschema::format().error(text, fault);
}

Error journalConflict(ErrorCode code)
{
    return {.kind = ErrorKind::Conflict, .code = codeName(code), .component = Component::Journal};
}

QString jsonOfIds(std::span<const qint64> ids)
{
    QStringList numbers;
    for (const qint64 id : ids)
        numbers += QString::number(id);
    return u'[' + numbers.join(u',') + u']';
}

QVariant numberOrNull(std::optional<qint64> number)
{
    return number ? QVariant(*number) : QVariant();
}

std::optional<qint64> optionalNumber(const QVariant &value)
{
    return value.isNull() ? std::nullopt : std::optional(value.toLongLong());
}

} // namespace dlo
