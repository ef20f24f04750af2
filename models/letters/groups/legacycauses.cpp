// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/groups/legacycauses.h"

#include "letters/errorsignature.h"
#include "letters/groups/groupby.h"

namespace dlo {

std::optional<LegacyCauses> findLegacyCauses(const EntryList &letters, const QSet<QByteArray> &legacyKeys,
                                             const std::atomic_bool &cancelled)
{
    constexpr qsizetype mostRemembered = 20'000;
    LegacyCauses causes;
    QSet<QString> seen;
    for (const LetterEntry &letter : letters) {
        if (cancelled)
            return std::nullopt;
        const QString error = letter.error();
        if (seen.contains(error))
            continue;
        if (seen.size() < mostRemembered)
            seen.insert(error);
        const ErrorSignatures signatures = errorSignatures(error);
        if (!signatures.legacy)
            continue;
        if (const QByteArray key = GroupValue::ofText(*signatures.legacy).key; legacyKeys.contains(key))
            causes[GroupValue::ofText(signatures.current).key].insert(key);
    }
    return causes;
}

} // namespace dlo
