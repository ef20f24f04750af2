// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plan/planchoices.h"
#include "redrive/send/keysurvey.h"

namespace dlo {

/*! A replay would keep a framework's retry state, move an envelope that one of the user's keys has opened, replace an
    idempotency key or be refused for lack of a body, while a republish would lose nothing. Parses the payload. Any
    thread. */
[[nodiscard]] bool needsRepublish(const DeadLetter &letter, const RepublishRules &rules);

/*! The action for \a letters: PlanChoices::actionOn(), but a republish in place of a replay that the user has not asked
    for, if one of them needsRepublish() or is an envelope that \a keys open. GUI thread; the payloads are read on a
    worker. */
QCoro::Task<RedriveAction> harmlessAction(PlanChoices choices, PlannedLetters letters, Broker *broker,
                                          RedrivePlan::KeySource keys, RedriveHistory history);

} // namespace dlo
