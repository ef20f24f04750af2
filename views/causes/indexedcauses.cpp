// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/causes/indexedcauses.h"

#include "letters/groups/groupreader.h"
#include "masking/displaymask.h"
#include "session/session.h"

namespace dlo {

LetterGroups indexedCauses(const Session &session, const QString &queue, const FailureHistory &history)
{
    const QString &connection = session.profile().id;
    const bool isMasked = !DisplayMask::activeFor(connection).isEmpty();
    LetterGroups result{.letters = history.count()};
    for (const CauseHistory &cause : history.causes) {
        if (cause.key.isEmpty())
            result.untoldLetters = cause.count;
        if (cause.key.isEmpty() || cause.count == 0)
            continue;
        LetterGroup &group = result.groups.emplace_back(GroupReader::valueOfCause(cause.text), cause.count);
        group.queues = {cause.queues.begin(), cause.queues.end()};
        group.first = cause.firstWaiting;
        group.last = cause.lastWaiting;
        if (const QString masked
            = isMasked ? DisplayMask::instance().maskedCause(connection, queue, cause.text) : cause.text;
            masked != cause.text)
            group.maskedText = masked;
    }
    return result;
}

} // namespace dlo
