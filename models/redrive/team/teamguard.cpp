// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/team/teamguard.h"
#include "journal/verdict.h"

namespace dlo {

ClaimKey ClaimKey::of(const LetterKey &key)
{
    const bool isAddressed = !key.group.isEmpty() && !key.transactionId.isEmpty();
    const QStringList parts = key.toString().split(u'/');
    return {parts[1], isPurge(key) ? QString() : QString(parts[2] + u'/' + parts[isAddressed ? 3 : 0])};
}

TeamGuard *TeamGuard::of(Journal *journal, const QString &broker)
{
    auto *guard = journal ? journal->findChild<TeamGuard *>(Qt::FindDirectChildrenOnly) : nullptr;
    return guard && guard->guards(broker) ? guard : nullptr;
}

void TeamGuard::announce(Journal *journal, RedriveRunner &run)
{
    if (auto *guard = journal ? journal->findChild<TeamGuard *>(Qt::FindDirectChildrenOnly) : nullptr)
        guard->follow(run);
}

} // namespace dlo
