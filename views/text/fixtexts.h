// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "change/fixsummary.h"

#include <span>

//! A fix in readable form. Plain text, translated.
namespace dlo::fixtexts {

//! "/version: 7 → 3, only where it is 7": one line for each of the first steps. \a steps: summariseFix() of \a fix.
[[nodiscard]] QString describe(const Change &fix, std::span<const FixOperation> steps);

} // namespace dlo::fixtexts
