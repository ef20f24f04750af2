// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "payload/masking/maskrules.h"

//! The ID under which a tracing or log tool knows a message. Pure functions, any thread.
namespace dlo::traceid {

//! The trace-id of a W3C traceparent, the Root of an X-Ray header, or else \a text itself.
[[nodiscard]] QString bare(const QString &text);
/*! bare() of the broker's own trace ID, or else of the header traceparent, X-Amzn-Trace-Id or AWSTraceHeader, in any
    case. Empty if there is none, and the mask marker if \a masks hide a header that contains it. */
[[nodiscard]] QString of(const DeadLetter &letter, const MaskRules &masks = {});

} // namespace dlo::traceid
