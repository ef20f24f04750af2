// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/notes/conditions.h"

namespace dlo {

/*! Makes \a conditions cover the messages of \a added too. Two likenesses become one only if they differ in quantities
    and free texts that evidently vary, so that no review drops what made the messages of another one junk. Pure. */
void widenConditions(Conditions &conditions, Likeness added);

} // namespace dlo
