// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/repair/suggestion.h"

namespace dlo {

//! The conversion that repairs \a values (JSON), which the messages have in the field of \a fault; the first is that of
//! the shown message. \a profile may be null. Pure; for a worker.
[[nodiscard]] std::optional<Suggestion> suggestConversion(const PayloadFault &fault, const QByteArrayList &values,
                                                          const PayloadProfile *profile);

} // namespace dlo
