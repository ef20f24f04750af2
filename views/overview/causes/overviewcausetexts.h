// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/watch/causeoverview.h"

//! What an OverviewCause is called. Translated plain text on one line, with hidden characters made visible.
namespace dlo::overviewcausetexts {

[[nodiscard]] QString title(const OverviewCause &cause); //!< masked
//! The queue that the messages failed in, or how many there are.
[[nodiscard]] QString where(const std::vector<CausePart> &parts);
[[nodiscard]] QString place(const CausePart &part); //!< "Shop › orders"

} // namespace dlo::overviewcausetexts
