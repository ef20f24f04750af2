// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/validation/patterntable.h"

// The vocabulary that all formats share. The leftmost phrase in a message is used, and of those the first in its table.
namespace dlo::validation {

//! Phrases that only validators, parsers and databases use, so that they count anywhere in an error.
[[nodiscard]] const PatternTable &distinctivePhrases();
//! Ordinary English, which counts only together with a place.
[[nodiscard]] const PatternTable &commonPhrases();

} // namespace dlo::validation
