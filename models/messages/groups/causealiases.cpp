// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/groups/causealiases.h"

#include "messages/diagnosis/cause.h"
#include "messages/groups/groupby.h"

namespace dlo {

QByteArray causeNoteKey(const QString &stored)
{
    return GroupValue::ofText(stored == CauseKey::noError ? QString() : stored).key;
}

std::optional<CauseAliases> findCauseAliases(const EntryList &letters, const QSet<QByteArray> &aliasKeys,
                                             const MessageDecoder &decoder, const std::atomic_bool &cancelled)
{
    CauseAliases causes;
    if (aliasKeys.isEmpty())
        return causes;
    for (const LetterEntry &letter : letters) {
        if (cancelled)
            return std::nullopt;
        for (const QString &name : otherNamesOf(letter, decoder)) {
            if (const QByteArray key = causeNoteKey(name); aliasKeys.contains(key))
                causes[causeNoteKey(CauseKey::versioned(causeOf(letter, decoder)))].insert(key);
        }
    }

    return causes;
}

} // namespace dlo
