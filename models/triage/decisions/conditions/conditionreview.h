// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/decisions/conditions/likenesstally.h"
#include "monitoring/depth/messagekind.h"
#include "triage/notes/decision.h"

namespace dlo {

//! The conditions of one decision after a review: those that it had, widened for the other messages. For a worker.
class ConditionReview
{
public:
    //! \a earlier: the stored decisions of its cause. \a masks: the user's.
    ConditionReview(const Decision &decision, Decisions earlier, const RepublishRules &rules, const MaskRules &masks);

    void add(const LetterEntry &letter, const MessageKind &kind);
    //! Empty unless the decision is a delete or a fix.
    [[nodiscard]] Conditions finish(const QStringList &removed);

private:
    Decisions m_earlier;
    RepublishRules m_rules;
    Change m_fix;
    ConditionKey m_key;
    Conditions m_conditions;
    LikenessTally m_tally;
    bool m_isNeeded;
    bool m_isDelete;
};

} // namespace dlo
