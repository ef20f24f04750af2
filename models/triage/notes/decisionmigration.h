// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"
#include "triage/notes/decisionrow.h"

//! Reads the files in which releases up to 0.4.0 kept notes, decisions and fixes. They are never changed. Blocks.
namespace dlo::decisionmigration {

inline constexpr QLatin1StringView notesFile("group-notes.json");
inline constexpr QLatin1StringView fixesFile("fixes.json");

//! Errors have the code "notes-unreadable".
[[nodiscard]] Result<DecisionRows> readNotes(const QString &path);
//! All or nothing. Errors have the code "fixes-unreadable", "fixes-damaged" or "fixes-newer".
[[nodiscard]] Result<DecisionRows> readFixes(const QString &path);

//! A note or fix without a versioned key, or a wait that was a status. Does not block.
[[nodiscard]] bool mayHaveSignature(const DecisionRow &row);

} // namespace dlo::decisionmigration
