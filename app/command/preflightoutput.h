// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandoutput.h"
#include "command/jsonrecord.h"
#include "redrive/preflight/preflightreport.h"

//! A PreflightReport on the command line.
namespace dlo::preflightoutput {

//! A warning on standard error for each effect that is one, with the option that changes it.
void warn(CommandOutput &out, const PreflightReport &report, RedriveAction action);
//! For people: destinations, example diffs and the remaining effects.
void print(CommandOutput &out, const PreflightReport &report);
[[nodiscard]] QByteArray json(const PreflightReport &report);
//! [{"group":"audit","letters":24}]
[[nodiscard]] QByteArray json(const QMap<QString, qsizetype> &groups);
//! Adds "unwrapped", "strippedHeaders" and "defaultDestinations".
void addRepublishCounts(JsonRecord &record, const PreflightReport &report);

} // namespace dlo::preflightoutput
