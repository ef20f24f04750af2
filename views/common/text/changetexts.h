// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/watch/queuechange.h"

//! The text for what has changed in a queue. Translated plain text, with times in the display time zone.
namespace dlo::changetexts {

//! "17:40" today, "Sun 06:10" within a week, otherwise "21 Dec".
[[nodiscard]] QString shortTime(EpochMs time, EpochMs now);
[[nodiscard]] QString longTime(EpochMs time, EpochMs now); //!< likewise, but "Sunday 06:10"
[[nodiscard]] QString since(EpochMs time, EpochMs now); //!< "since Friday 17:40"
//! "+408" for arrivals, or else "−12" for a lower depth. Empty if nothing has changed or the change is unknown.
[[nodiscard]] QString figure(const QueueChange &change);
[[nodiscard]] QString label(const CauseChange &cause); //!< "New", "New, ended", "Came back", "Ended" or empty

} // namespace dlo::changetexts
