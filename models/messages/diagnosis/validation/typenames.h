// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/validation/violation.h"

//! What languages and validators call types, formats and rules.
namespace dlo::validation {

//! The detail of a Format rule if the error does not say which of the two is expected.
constexpr QStringView anyDateOrTime = u"date or time";

//! \a name may be qualified, generic or nullable. Any if it is unknown.
[[nodiscard]] Violation::Type typeNamed(QStringView name);
//! Makes \a violation expect the type or format \a name. False if it is unknown.
bool expectNamed(Violation &violation, QStringView name);
//! Makes \a violation expect the date layout or unlisted format \a layout.
void expectLayout(Violation &violation, const QString &layout);
//! Sets the rule from a keyword such as "maxLength" or "isInt". False if it is unknown.
bool applyRuleCode(Violation &violation, QStringView code);

} // namespace dlo::validation
