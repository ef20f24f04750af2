// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "diagnosis/cause.h"
#include "plan/savedplan.h"
#include "redrive/republishrules.h"

namespace dlo {

/*! Equal for messages that the review of \a head stands for. For a delete, it is made of whatever may name the kind of
    message. For a fix that writes a fixed value, it is made of the value that is overwritten. Otherwise it is empty.
    May decode, so it belongs on a worker. */
[[nodiscard]] QString contentDigest(const LetterEntry &letter, const PlanHead &head, const RepublishRules &rules);

} // namespace dlo
