// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/validation/patterntable.h"

//! Turns validators' messages into violations.
namespace dlo::validation {

using Violations = std::vector<Violation>;

//! One message whose parts were found by a format or in a list. There is a violation for each member that it names.
[[nodiscard]] Violations readMessage(const PatternMatch &message,
                                     const std::optional<QStringList> &path = std::nullopt);
//! The phrases in free text, each with the place that precedes it.
[[nodiscard]] Violations readSentences(QStringView text);

} // namespace dlo::validation
