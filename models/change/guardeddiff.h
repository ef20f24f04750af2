// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "change/derivedfix.h"
#include "json/jsonindex.h"

namespace dlo {

/*! The text of the JSON Patch that turns \a before into \a after, one operation per line, with the guards that
   deriveFix() describes. Both are objects, or both are arrays. FormattingOnly, DuplicateName or TooLarge. Pure. */
[[nodiscard]] std::expected<QByteArray, NoFix> guardedDiff(const JsonIndex &before, const JsonIndex &after);

} // namespace dlo
