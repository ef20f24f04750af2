// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/change.h"
#include "redrive/republishrules.h"

namespace dlo {

/*! What \a change makes of the payload and headers of \a letter, which is MessageDecoder::unwrapped() and has a
   payload. Refusal::Code::InvalidField with a header's place: it would change one that is not the producer's, see
   HeaderOwners.
    \a destination: as for RepublishRules::changeContextOf(). May wait, so it belongs on a worker. */
[[nodiscard]] std::expected<Changed, Refusal> applyChange(const Change &change, const DeadLetter &letter,
                                                          const RepublishRules &rules, const QString &destination = {});

} // namespace dlo
