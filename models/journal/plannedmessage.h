// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"
#include "journal/verdict.h"

//! How a plan file keeps the failure of an encrypted message.
namespace dlo::plannedmessage {

/*! Masks the values that the failure of \a letter quotes, but so that \a action never sends a masked header. False:
    nothing has changed. For a worker. */
bool mask(DeadLetter &letter, RedriveAction action, const MessageDecoder &decoder = {});

//! Its payload was left out because its headers are masked: the broker has both.
[[nodiscard]] bool needsRereading(const DeadLetter &letter);

} // namespace dlo::plannedmessage
