// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "diagnosis/diagnosis.h"

// What is wrong with a payload, as translated plain text on one line. It names members, but no payload values.
namespace dlo {

//! "/insuredValue: expected number, got null". Empty if there is nothing to say, or only a hint.
[[nodiscard]] QString diagnosisHeading(const Diagnosis &diagnosis);
[[nodiscard]] QString describeFault(const PayloadFault &fault);

} // namespace dlo
