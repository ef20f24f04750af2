// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "journal/journal.h"
#include "journal/kinship.h"

#include <QString>

namespace dlo {

//! What this program had sent back, and what died again. Told once for each sending, whichever process finds it.
struct DiedAgain
{
    JournalEntry sent = {}; //!< as the journal has it now
    LetterKey letter = {}; //!< the dead letter that it became
    EpochMs failedAt = 0; //!< by the broker's clock; 0: it does not tell
    QString errorText = {}; //!< the server's words
    QString transactionId = {}; //!< of the dead letter
    KinshipBy by = KinshipBy::TransactionId; //!< that was found
};

} // namespace dlo
