// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/decisions/reviewedcauses.h"

//! The text for remembered decisions. Translated plain text on one line, with hidden characters made visible.
namespace dlo::decisiontexts {

//! "Redrive", "Delete", the name of a fix, "Until release 4.2".
[[nodiscard]] QString summary(const Decision &decision);
[[nodiscard]] QString author(const QString &colleague); //!< "by night-shift"; empty without one
//! Its author, and "held 6 of 6 times" or the reason for a delete. May be empty.
[[nodiscard]] QString detail(const Decision &decision, int heldRuns = 0, int judgedRuns = 0);
[[nodiscard]] QString line(const Decision &decision); //!< both
//! The event types and the filter that it is limited to. May be empty.
[[nodiscard]] QString scope(const Decision &decision);
//! A label for why a cause with a decision needs another; empty for None.
[[nodiscard]] QString label(CauseShare::Reason reason);
[[nodiscard]] QString explanation(const CauseShare &share); //!< the same as a sentence
[[nodiscard]] QString obstacle(RememberObstacle obstacle);
//! \a head with a name for its fix, unless it has one.
[[nodiscard]] PlanHead named(PlanHead head);

} // namespace dlo::decisiontexts
