// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/entries/brokertransactions.h"
#include "redrive/recoverypass.h"
#include "redrive/send/sendcontext.h"

namespace dlo {

/*! What became of the transaction that published the copy of \a entry (see TransactionChain); Unprovable if none did.
    Call it for every entry before its original is removed: that original may be evidence, so the result is journalled
    first. After an error the original must stay. The caller keeps the arguments alive. GUI thread. */
QCoro::Task<Result<BrokerTransaction::State>> proveTransaction(const SendContext *context, RecoveryPass *pass,
                                                               const JournalEntry *entry);

} // namespace dlo
