// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "command/diagnose/diagnosisreport.h"

namespace dlo {

//! The rules of \a broker, the saved fixes and those that have held.
QCoro::Task<FixSources> knownFixes(CommandContext *context, Broker *broker);

//! The fixes of all causes as one change, so that one run keeps the order of their messages.
struct SuggestedFix
{
    Change change = {};
    std::vector<LetterEntry> letters = {}; //!< of the messages that have a fix, in their order

    //! Nothing if the causes need different fixes, and their payloads are too large for one change. For a worker.
    [[nodiscard]] static std::optional<SuggestedFix> of(const DiagnosisReport &report, const RepublishRules &rules);
};

} // namespace dlo
