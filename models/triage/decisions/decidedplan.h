// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/decisions/causeshare.h"
#include "redrive/plan/planchoices.h"

namespace dlo {

class PlanCheck;

/*! One run that carries out several decisions of a DLQ: in the DLQ's order across their causes, each message as its own
    decision says, and with the strictest of their run settings. A value; any thread. Making one goes through all its
    messages. */
class DecidedPlan
{
public:
    /*! The plans for the decided ones of \a sorted, which are of one DLQ, in the order to run them in: its deletes,
        which nothing can overtake, then its redrives and fixes. A run has one method. So replays are a plan of their
        own if they share no partition with a republish, and are otherwise republished too. */
    [[nodiscard]] static std::vector<DecidedPlan> ofQueue(const std::vector<SortedMessages> &sorted);
    //! \a decided: at least one; either all or none of them deletes.
    explicit DecidedPlan(std::vector<SortedMessages> decided);

    [[nodiscard]] const std::vector<SortedMessages> &decided() const { return m_decided; }
    [[nodiscard]] std::vector<CauseShare> continued() const; //!< of decided(), for addRun()
    [[nodiscard]] const LetterList &letters() const { return m_letters; } //!< in the order of the DLQ
    [[nodiscard]] const PlanChoices &choices() const { return m_choices; } //!< for a PlanDraft of letters()
    [[nodiscard]] bool deletes() const { return m_choices.action == RedriveAction::Remove; }

    //! The messages that stay in the DLQ after the finished \a check of this plan, each with the code of its first
    //! harm, or of its refusal. GUI thread.
    [[nodiscard]] QHash<LetterKey, QString> leftOut(const PlanCheck &check) const;

private:
    void addPart(const PlanChoices &own, const SortedMessages &messages, QHash<QByteArray, quint32> &known);
    void summariseParts();

    std::vector<SortedMessages> m_decided;
    LetterList m_letters;
    PlanChoices m_choices;
};

} // namespace dlo
