// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/repair/derivedfix.h"
#include "base/json/jsonindex.h"

namespace dlo {

/*! The text of the JSON Patch that turns \a before into \a after, one operation per line. Every operation is guarded,
   so a message with other values is refused and never overwritten:

    - a value is replaced or removed only where it equals the old one (7.0 equals 7, "7" does not);
    - a member is added only where it is absent;
    - a member is renamed whatever its value is, but only where the new name is absent;
    - array elements are inserted or reordered only where the whole array equals the old one;
    - a masked value is never compared or written, but removed or copied whatever it is.

    Both are objects, or both are arrays. FormattingOnly, DuplicateName, MaskedValue or TooLarge. Pure. */
[[nodiscard]] std::expected<QByteArray, NoFix> guardedDiff(const JsonIndex &before, const JsonIndex &after);

} // namespace dlo
