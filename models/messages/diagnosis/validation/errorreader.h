// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/failurecause.h"
#include "messages/diagnosis/validation/violation.h"

#include <vector>

namespace dlo {

//! What an error text says about the payload.
struct ErrorReading
{
    using Kind = FailureCause::Kind;
    Kind kind = Kind::Silent;
    std::vector<Violation> violations = {};
};

//! Also finds a validator's error inside a stack trace or another error. Any thread.
[[nodiscard]] ErrorReading readError(QStringView error);
//! The same, and fast for a text that is no validator's and differs from an earlier one only in IDs and numbers.
[[nodiscard]] ErrorReading readErrorCached(QStringView error);

} // namespace dlo
