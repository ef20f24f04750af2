// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "journal/journal.h"
#include "journal/repeatmatch.h"

#include <QString>

namespace dlo {

//! A redriven message that has failed again.
struct RepeatedFailure
{
    JournalEntry sent = {}; //!< as the journal has it now
    LetterKey letter = {}; //!< the dead letter that it became
    EpochMs failedAt = 0; //!< by the broker's clock; 0: unknown
    QString errorText = {};
    QString transactionId = {}; //!< of the dead letter
    MatchedBy by = MatchedBy::TransactionId;
};

} // namespace dlo
