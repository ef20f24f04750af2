// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "practice/faults.h"
#include "practice/state.h"

#include <expected>

namespace dlo::practice {

/*! The practice broker's own routes, which no Queen has:
    POST /_practice/fault {"fault":"gone","times":1,"delayMs":0,"verb":"POST","path":"/api/v1/push"}, DELETE
   /_practice/fault, GET /_practice/state, POST /_practice/consume. They need no credential. */
[[nodiscard]] Reply controlRequest(const Request &request, State &state, Faults &faults, const Options &options,
                                   int requests);

//! The fault that the body of POST /_practice/fault describes, or why it does not.
[[nodiscard]] std::expected<Faults::Armed, QByteArray> faultFrom(const Request &request);

//! Arms a fault; maintenance is a state that stays until faults are cleared.
void armFault(State &state, Faults &faults, Faults::Armed armed);
void clearAllFaults(State &state, Faults &faults, qint64 us);

} // namespace dlo::practice
