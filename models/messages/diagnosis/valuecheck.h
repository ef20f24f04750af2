// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/validation/violation.h"
#include "base/json/jsonindex.h"

//! Whether a value of a payload is one that a violation describes. Pure functions, any thread.
namespace dlo::valuecheck {

enum class Fit : std::uint8_t
{
    No,
    Possible,
    Likely, //!< it breaks the rule, and resembles what is expected
    Exact //!< it is the rejected value
};

[[nodiscard]] Fit fitOf(const Violation &violation, const JsonIndex &document, JsonIndex::Token value);
//! A string without quotes and escapes, or any other token as it is written.
[[nodiscard]] QString textOf(const JsonIndex &document, JsonIndex::Token token);

} // namespace dlo::valuecheck
