// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/repair/fixoffer.h"

namespace dlo {

/*! The message by which to judge the cause of \a messages: \a first, unless a sample shows that far more of the others
    have another fix in common. So one damaged message does not hide the fix for the rest. For a worker. */
[[nodiscard]] LetterEntry typicalMessage(const LetterEntry &first, const LetterList &messages,
                                         const MessageDecoder &decoder);

} // namespace dlo
