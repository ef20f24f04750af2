// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/validation/violation.h"
#include "triage/repair/readings.h"

namespace dlo {

//! The rules that turn one value into another. Their steps have no place yet.
struct ValueRules
{
    Readings readings = {};
    //! They would hardly fit by chance. Otherwise the edit may just as well replace one value: 7 with 70.
    bool areEvident = false;
};

//! \a before and \a after are JSON values. \a violation is what is known against the first. Pure; for a worker.
[[nodiscard]] ValueRules rulesBetween(const QByteArray &before, const QByteArray &after, const Violation &violation);
//! Writes a number as text, and restores up to three leading zeros of a code with \a width digits.
[[nodiscard]] FixSteps asPaddedCode(qsizetype width);

} // namespace dlo
