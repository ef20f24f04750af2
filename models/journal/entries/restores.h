// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/restore.h"
#include "journal/journal.h"

namespace dlo {

//! It sends its message back into the DLQ. No consumer gets the copy, so there is nothing to verify.
[[nodiscard]] inline bool isRestore(const JournalEntry &entry)
{
    return entry.newTransactionId.startsWith(restoreIdPrefix);
}

//! The same as an SQL condition on the table of entries.
[[nodiscard]] inline QString isRestoreRow()
{
    return QStringLiteral("(new_transaction_id GLOB '%1*')").arg(restoreIdPrefix);
}

} // namespace dlo
