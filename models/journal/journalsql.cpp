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

} // namespace dlo
