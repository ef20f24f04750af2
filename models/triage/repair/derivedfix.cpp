// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/repair/derivedfix.h"

#include "triage/repair/editreadings.h"

namespace dlo {

std::expected<Change, NoFix> deriveFix(const PayloadEdit &edit)
{
    const auto fixes = readEdit(edit);
    if (!fixes)
        return std::unexpected(fixes.error().reason);
    return fixes->front();
}

} // namespace dlo
