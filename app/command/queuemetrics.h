// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "command/prometheusoutput.h"
#include "monitoring/depth/depthsurvey.h"

namespace dlo {

//! Reads the DLQs of \a depths, where that is allowed. What cannot be read is reported, and stays unknown.
QCoro::Task<std::vector<QueueMetrics>> readQueueMetrics(CommandContext *context, CommandConnection *connection,
                                                        std::vector<SurveyedDepth> depths);

} // namespace dlo
