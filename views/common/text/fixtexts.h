// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/repair/fixoffer.h"

//! The parts of a FixOffer in words. Plain text, translated; the caller masks it.
namespace dlo::fixtexts {

[[nodiscard]] QString evidence(const Evidence &evidence); //!< "50 of 50 processed messages have this format."
[[nodiscard]] QString example(const FixExample &example); //!< "7 → 3"
[[nodiscard]] QString noFix(NoFix reason); //!< why an edit cannot be applied to other messages

} // namespace dlo::fixtexts
