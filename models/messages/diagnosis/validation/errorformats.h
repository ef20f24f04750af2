// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/validation/patterntable.h"

// docs/reference/failure-reasons.md lists what the rows were checked against.
namespace dlo::validation {

//! How validators arrange a place and a message. The first that matches is used.
[[nodiscard]] const PatternTable &errorFormats();
//! Ways to name a place directly before a phrase. They match at the end of the text that precedes it.
[[nodiscard]] const PatternTable &subjectFormats();
//! Errors that are not caused by the payload.
[[nodiscard]] const PatternTable &unrelatedErrors();
//! Whole errors that give no reason.
[[nodiscard]] const PatternTable &silentErrors();

} // namespace dlo::validation
