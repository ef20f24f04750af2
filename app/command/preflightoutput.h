// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandoutput.h"
#include "command/jsonrecord.h"
#include "letters/names/messagenamer.h"
#include "redrive/preflight/preflightreport.h"

//! A PreflightReport on the command line.
namespace dlo::preflightoutput {

//! What the command that shows a finding lets the user do about it.
enum class Skipping : std::uint8_t
{
    Possible, //!< --skip
    Impossible,
};

//! The text of \a finding and, unless it is a note, its remedy with the options for that.
[[nodiscard]] QString textOf(const Finding &finding, Skipping skipping = Skipping::Impossible);
//! {"code":…,"level":…,"text":…}, as in the array "notes".
[[nodiscard]] QByteArray noteJson(const Finding &finding);
//! A warning or a remark on standard error.
void show(CommandOutput &out, const Finding &finding);
//! The warnings, on standard error.
void warn(CommandOutput &out, const PreflightReport &report, RedriveAction action, Skipping skipping);
//! For people: destinations, example diffs and, with --verbose, the notes.
void print(CommandOutput &out, const PreflightReport &report, const QHash<LetterKey, MessageName> &names);
[[nodiscard]] QByteArray json(const PreflightReport &report);
//! [{"group":"audit","letters":24}]
[[nodiscard]] QByteArray json(const QMap<QString, qsizetype> &groups);
//! Adds "unwrapped", "strippedHeaders" and "defaultDestinations".
void addRepublishCounts(JsonRecord &record, const RepublishCounts &counts);

} // namespace dlo::preflightoutput
