// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/recoverypass.h"
#include "redrive/send/sendcontext.h"

// For brokers that look a message up by its transaction ID. The caller keeps the arguments alive. GUI thread.
namespace dlo {

enum class CopyPresence : std::uint8_t
{
    Found,
    Absent,
    Unknown,
};

//! In the partition of \a address, as it is now.
QCoro::Task<CopyPresence> lookUpMessage(const SendContext *context, Address address, QString transactionId);

/*! The copy that \a action pushed to its dead letter's own partition. Absent means that it was never stored: the push
    can no longer take effect, which this waits for, and retention has not reached an older message. */
QCoro::Task<CopyPresence> lookUpCopy(const Action *action, RecoveryPass *pass);

} // namespace dlo
