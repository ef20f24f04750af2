// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandoutput.h"
#include "monitoring/depth/depthcheck.h"

// What `check` writes, after the Monitoring Plugins guidelines. A monitoring system reads standard output only.
namespace dlo::pluginoutput {

inline constexpr auto unknownExitCode = ExitCode(CheckStatus::Unknown);

//! From now on, the first failure is the UNKNOWN result on standard output, and later ones are dropped.
void reportFailuresAsUnknown(CommandOutput &out);
//! "DLQ WARNING - orders: 12 (warning) | 'orders'=12;10;100;0"
[[nodiscard]] QString line(const DepthCheck &check, const std::vector<SurveyedDepth> &depths);
[[nodiscard]] QByteArray record(const DepthCheck &check, const std::vector<SurveyedDepth> &depths);

} // namespace dlo::pluginoutput
