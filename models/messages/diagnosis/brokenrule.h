// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/validation/errorreader.h"
#include "messages/diagnosis/diagnosis.h"

// The rules that a message breaks, as one text without values: "/qty: expected number, got string". Any thread.
namespace dlo {

struct StatedRule
{
    QString text = {};
    bool isFinal = false; //!< neither a stack trace nor the payload can improve it
};
//! Nothing unless \a error, which was read from \a errorText, names the field of each violation.
[[nodiscard]] std::optional<StatedRule> statedRule(const ErrorReading &error, QStringView errorText);
//! Empty if the payload does not explain the failure.
[[nodiscard]] QString diagnosedRule(const Diagnosis &diagnosis);
//! \a diagnosed has a shorter path than \a stated, which included the tag of a union.
[[nodiscard]] bool dropsUnionTag(const QString &diagnosed, const QString &stated);

} // namespace dlo
