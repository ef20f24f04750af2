// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/republishrules.h"
#include "redrive/send/action.h"

//! Where a broker lists only a reprint of a payload, makes an action send and keep the stored bytes instead.
namespace dlo::storedbytes {

//! Gives an action the message of its request, or the code of its refusal. Any thread.
using AttachMessage = std::function<void(Action &)>;

/*! For prepared actions, which have their context. Transaction IDs stay those of the listed payloads, so they do not
    depend on who can read the stored ones.

    A replay that would reprint the payload becomes a push and a delete, which is all that such a replay is. Without the
    stored bytes, a message that mayHaveRoundedNumbers() is refused, unless that harm is allowed. */
QCoro::Task<> apply(Batch batch, RepublishRules rules, AttachMessage attach);

} // namespace dlo::storedbytes
