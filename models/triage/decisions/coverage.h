// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/decisions/causeshare.h"

// Which decision covers a message.
namespace dlo {

//! None if \a decision covers \a kind.
[[nodiscard]] CauseShare::Reason gapIn(const Decision &decision, const MessageKind &kind);
/*! The first of \a decisions that covers \a kind; null if none does. A message that fails only the conditions of a
    filtered decision or a fix is not deleted by a later one, unless that was reviewed for such messages. */
[[nodiscard]] const Decision *decisionFor(const MessageKind &kind, const Decisions &decisions);
//! Without one: the colleague's delete or fix that would cover these messages once the user has reviewed it.
[[nodiscard]] const Decision *unreviewedFor(const MessageKind &kind, const Decisions &decisions);
//! Its messages are undecided, and CauseShare::decision is such a one.
[[nodiscard]] bool awaitsFirstReview(const CauseShare &share);
//! The filters, conditions and fixes of \a decisions, for kindOf(). A filter that cannot be read passes nothing.
[[nodiscard]] KindTests testsOf(const DecisionsByQueue &decisions, const RepublishRules &rules);

} // namespace dlo
