// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/diagnosis.h"

// What is wrong with a payload, as translated plain text on one line. It names members, but no payload values.
namespace dlo {

//! "/insuredValue: expected number, got null". Empty if there is nothing to say, or only a hint.
[[nodiscard]] QString diagnosisHeading(const Diagnosis &diagnosis);
[[nodiscard]] QString describeFault(const PayloadFault &fault);
//! For one message. Empty if its error blames it.
[[nodiscard]] QString describeVerdict(Diagnosis::Verdict verdict);
//! For those messages of a cause that their error does not blame. Empty if there are none.
[[nodiscard]] QString describeVerdicts(qsizetype valid, qsizetype unclear = 0);

} // namespace dlo
