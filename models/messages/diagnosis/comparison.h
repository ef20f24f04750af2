// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/diagnosis.h"

namespace dlo {

/*! Where \a document differs from \a profile, the most telling first. A difference that a larger sample might not show,
    such as a new value or a long text, is a Basis::Hint, and is listed only if there is no other. Pure; any thread. */
[[nodiscard]] std::vector<PayloadFault> differencesFrom(const PayloadProfile &profile, const JsonIndex &document);

//! Adds \a fault, or only its places if \a faults has the same rule for the same field.
void addFault(std::vector<PayloadFault> &faults, PayloadFault fault);

} // namespace dlo
