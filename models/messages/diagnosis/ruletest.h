// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/validation/violation.h"

//! Tests a JSON value against the rule that a violation states. Pure functions, any thread.
namespace dlo::ruletest {

enum class Result : std::uint8_t
{
    Kept,
    Broken,
    Unknown //!< the error does not state the rule in full, or validators differ on this value
};

//! \a errorText, which may be empty, tells what a violation does not, such as whether a bound itself is allowed.
[[nodiscard]] Result of(const Violation &violation, QByteArrayView json, QStringView errorText);

} // namespace dlo::ruletest
