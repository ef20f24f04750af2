// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "practice/faults.h"
#include "practice/state.h"

#include <expected>

namespace dlo::practice {

//! The routes under /_practice, which no Queen has (docs/reference/practice-broker.md). They need no credential.
[[nodiscard]] Reply controlRequest(const Request &request, State &state, Faults &faults, const Options &options,
                                   int requests);

//! The fault that the body of POST /_practice/fault describes, or why it does not.
[[nodiscard]] std::expected<Faults::Armed, QByteArray> faultFrom(const Request &request);

//! Maintenance, stale metrics and a sub-cluster that is down are states, which stay until faults are cleared.
void armFault(State &state, Faults &faults, Faults::Armed armed, qint64 us);
void clearAllFaults(State &state, Faults &faults, qint64 us);

} // namespace dlo::practice
