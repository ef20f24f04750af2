// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandoutput.h"
#include "command/jsonrecord.h"
#include "messages/names/messagenamer.h"
#include "redrive/preflight/preflightreport.h"

namespace dlo {
class PlanCheck;
}

//! A PreflightReport on the command line.
namespace dlo::preflightoutput {

//! The text of \a finding and its remedy, with the option for that.
[[nodiscard]] QString textOf(const Finding &finding);
//! {"code":…,"level":…,"text":…}, for the preview of a server-side redrive.
[[nodiscard]] QByteArray noteJson(const Finding &finding);
//! A warning or a remark on standard error.
void show(CommandOutput &out, const Finding &finding);
//! The findings that have a remedy, on standard error. A harm says how to override it.
void warn(CommandOutput &out, const PlanCheck &check);
//! For people: destinations, example diffs and, with --verbose, the notes.
void print(CommandOutput &out, const PreflightReport &report, const QHash<LetterKey, MessageName> &names);
[[nodiscard]] QByteArray json(const PreflightReport &report);
//! [{"group":"audit","letters":24}]
[[nodiscard]] QByteArrayList json(const QMap<QString, qsizetype> &groups);
//! Adds "unwrapped", "strippedHeaders" and "defaultDestinations".
void addRepublishCounts(JsonRecord &record, const RepublishCounts &counts);

} // namespace dlo::preflightoutput
