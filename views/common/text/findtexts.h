// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/find/findcoverage.h"
#include "triage/find/findresults.h"

//! The texts of a search, for the window, the CSV file and the command. Plain text on one line; any thread.
namespace dlo::findtexts {

[[nodiscard]] QString fieldName(const QString &path); //!< "orderId" for "/orderId"
[[nodiscard]] QString title(const FindQuery &query, const FindResults &results); //!< "200 values of orderId"
//! "173 open · 10 redriven · 2 deleted · 15 not found in 27 of 30 DLQs"
[[nodiscard]] QString summary(const FindResults &results, const FindCoverage &coverage);
[[nodiscard]] QString searchedHistory(); //!< whose actions a search sees: "this computer's history"
[[nodiscard]] QString progress(const FindCoverage &coverage); //!< "Searched 1,255 messages and this computer's history"

//! "Open", "Open, failed again", "Redriven, held", "Near match", "Not found", or "Searching…" while \a isPending.
[[nodiscard]] QString state(const FindRow &row, bool isPending = false);
[[nodiscard]] QString where(const FindRow &row); //!< "Shop › orders", "Shop › orders and 2 more"
[[nodiscard]] QString why(const FindRow &row); //!< the failure cause, "Run 31: <fix>", or the reason for a deletion
[[nodiscard]] QString match(const FindRow &row); //!< "orderId: ORD-8812"

//! The gaps of one reason.
struct GapText
{
    FindGap gap = {}; //!< the first of them
    QString sentence = {}; //!< "3 DLQs on Warehouse were not searched, because reading counts as a delivery."
    QStringList details = {}; //!< one line for each queue or connection, with its error
};
[[nodiscard]] std::vector<GapText> gaps(const FindCoverage &coverage);
[[nodiscard]] QString notSearched(const FindCoverage &coverage); //!< all those sentences; may be empty
[[nodiscard]] QStringList sideEffects(const FindCoverage &coverage); //!< warnings; rarely any

} // namespace dlo::findtexts
