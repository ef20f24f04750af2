// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/change.h"

// The steps of a fix in words. Plain text, translated; values follow the display mask.
namespace dlo {

//! "Write /placedAt as ISO 8601". A short JSON Patch with guards has a line for each of its first operations.
[[nodiscard]] QString describeStep(const FixStep &step);
//! A line for each of the first steps, and one for the decoders.
[[nodiscard]] QString describeChange(const Change &change);

} // namespace dlo
