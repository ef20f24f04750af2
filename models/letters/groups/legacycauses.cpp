// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/groups/legacycauses.h"

#include "letters/groups/groupby.h"

namespace dlo {

std::optional<LegacyCauses> findLegacyCauses(const EntryList &letters, const QSet<QByteArray> &legacyKeys,
                                             const std::atomic_bool &cancelled)
{
    LegacyCauses causes;
    for (const LetterEntry &letter : letters) {
        if (cancelled)
            return std::nullopt;
        const ErrorSignatures &signatures = letter.signatures();
        if (!signatures.legacy)
            continue;
        if (const QByteArray key = GroupValue::ofText(*signatures.legacy).key; legacyKeys.contains(key))
            causes[GroupValue::ofText(signatures.current).key].insert(key);
    }
    return causes;
}

} // namespace dlo
