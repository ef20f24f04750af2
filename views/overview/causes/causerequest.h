// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/watch/causeoverview.h"

namespace dlo {

//! What the user asks for on a list of causes.
struct CauseRequest
{
    enum class Kind : std::uint8_t
    {
        ShowMessages,
        Review, //!< what was decided
        Fix,
        Redrive,
        Delete,
        Wait,
        EditNote,
        Forget,
    };
    Kind kind = Kind::ShowMessages;
    std::vector<OverviewCause> causes = {}; //!< several only for Review
};

} // namespace dlo
