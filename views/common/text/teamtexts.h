// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/team/team.h"

//! What the window and the commands say about the team. All of it is plain text.
namespace dlo::teamtexts {

[[nodiscard]] QString failure(const Error &error); //!< one or two sentences
//! Why the team's state is not current, and how old it is.
[[nodiscard]] QString outage(const Team::Status &status);
[[nodiscard]] QString state(const Team::Status &status); //!< "Team: day-shift · up to date"
[[nodiscard]] QString offer(const ConnectionOffer &offer); //!< with all its addresses
//! "night-shift redrives when it recovers · next try 09:12"
[[nodiscard]] QString progress(const RunProgress &run);
//! One side of a TeamConflict, in one line.
[[nodiscard]] QString version(const DecisionRows &rows);

} // namespace dlo::teamtexts
