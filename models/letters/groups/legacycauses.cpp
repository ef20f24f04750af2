// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/groups/legacycauses.h"

#include "diagnosis/cause.h"
#include "letters/groups/groupby.h"

namespace dlo {

QByteArray causeNoteKey(const QString &cause)
{
    static const QString noMessage = errorSignature({});
    return GroupValue::ofText(cause == noMessage ? QString() : cause).key;
}

std::optional<LegacyCauses> findLegacyCauses(const EntryList &letters, const QSet<QByteArray> &legacyKeys,
                                             const MessageDecoder &decoder, const std::atomic_bool &cancelled)
{
    LegacyCauses causes;
    for (const LetterEntry &letter : letters) {
        if (cancelled)
            return std::nullopt;
        const ErrorSignatures &signatures = signaturesOf(letter, decoder);
        for (const QString &alias : signatures.aliases) {
            if (const QByteArray key = causeNoteKey(alias); legacyKeys.contains(key))
                causes[causeNoteKey(signatures.current)].insert(key);
        }
    }
    return causes;
}

} // namespace dlo
