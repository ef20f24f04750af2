// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/refusal.h"
#include "journal/verdict.h"

namespace dlo {

//! Why the change did not apply, of a refusal of payloadByChange(): its code and, for a JSON Patch, its pointer.
[[nodiscard]] std::optional<Refusal> changeRefusalOf(const LetterRefusal &refusal);
//! The reverse.
[[nodiscard]] LetterRefusal letterRefusalOf(const Refusal &why);

} // namespace dlo
