// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/error.h"

// Errors that every broker client makes. Any thread.
namespace dlo::adapter {

//! What a request is to the broker: a change that fails may have been made all the same.
enum class Intent : std::uint8_t
{
    Read,
    Change
};

//! Refused by the client, without a request.
[[nodiscard]] inline Error rejected(const ErrorId &code, const QString &text = {})
{
    return {.kind = ErrorKind::Rejected, .code = code, .serverText = text, .component = Component::Program};
}

//! The response to a change cannot be understood, so it is not known whether the change was made.
[[nodiscard]] inline Error unknownOutcome(Error error, int httpStatus)
{
    error.httpStatus = httpStatus;
    error.mayHaveHappened = true;
    return error;
}

} // namespace dlo::adapter
