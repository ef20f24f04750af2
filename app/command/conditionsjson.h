// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/notes/decision.h"

namespace dlo {

//! An array of alternatives, each an array of conditions. Null for a decision that needs none.
[[nodiscard]] QByteArray conditionsJson(const Decision &decision);

} // namespace dlo
