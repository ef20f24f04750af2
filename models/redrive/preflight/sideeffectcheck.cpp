// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/sideeffectcheck.h"

#include "brokers/findingtypes.h"

#include <algorithm>

namespace dlo {

void SideEffectCheck::add(const CheckedMessage &message)
{
    const RemovalDecision &removal = message.removal;
    if (removal.kind == RemovalDecision::Kind::Defer)
        return;
    const bool isRefused = removal.kind == RemovalDecision::Kind::Refuse;
    Affected &affected = !isRefused && reachesAllGroups(message.request) ? m_copied : m_lost;
    for (const QString &group : removal.unselectedGroups)
        ++affected.groups[group];
    if (!removal.unselectedGroups.isEmpty())
        affected.rows.push_back(message.row);
    if (std::ranges::any_of(removal.takenAlong, &TakenAlong::isOtherMessage))
        m_otherMessages.push_back(message.row);
    if (removal.mayBeMore)
        m_unchecked.push_back(message.row);
}

void SideEffectCheck::addRefused(const CheckedMessage &message)
{
    const VerdictCode code = message.removal.code;
    const bool canBeAllowed = message.request.action != RedriveAction::Replay;
    if (code == VerdictCode::SideEffects)
        add(message);
    else if (code == VerdictCode::SharedId && canBeAllowed)
        m_otherMessages.push_back(message.row);
    else if (code == VerdictCode::SideEffectsUnknown && canBeAllowed)
        m_unchecked.push_back(message.row);
}

QCoro::Task<> SideEffectCheck::finish()
{
    for (Affected *affected : {&m_lost, &m_copied}) {
        if (!affected->rows.empty())
            findings().add(Finding::about(finding::sideEffects, affected->rows, {namelist::ofGroups(affected->groups)})
                               .harmsIf(affected == &m_lost));
    }
    findings().addRows(finding::otherMessages, std::move(m_otherMessages));
    findings().addRows(finding::sideEffectsUnchecked, std::move(m_unchecked));
    co_return;
}

} // namespace dlo
