// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/verdict.h"

// How errors of the broker and of the journal become outcomes.
namespace dlo {

//! What an error says about whether anything happened.
[[nodiscard]] Outcome outcomeOf(const Error &error);
//! The code of a verdict for an error of the journal: "journal", whatever ails it.
[[nodiscard]] VerdictCode codeOf(const Error &error);
//! Why the journal did not let an action begin.
[[nodiscard]] Verdict notBegun(Verdict verdict, const Error &error);

} // namespace dlo
