// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/queueanswers.h"
#include "redrive/overrides.h"

#include <map>

namespace dlo {

class PlanCheck;

/*! What the user has allowed and answered in a review. An override names only a code, so this withdraws it when the
    code comes to mean another harm or more messages than were shown. GUI thread. */
class ReviewConsent
{
public:
    //! The findings of one code, which are allowed together.
    struct Harm
    {
        QString code = {};
        std::vector<Finding> findings = {};
        Finding::Rows rows = {}; //!< of the checked plan; empty: all that go
        Question question = Question::None; //!< if an answer would make it harmless
        bool isAllowed = false;
        bool isAnswered = false;
    };

    //! Those of a stored plan. They hold for what the next check finds.
    void setOverrides(const Overrides &stored);
    // Both are about one of harms(), and need a new check.
    void setAllowed(const QString &code, bool isAllowed);
    void setAnswered(const QString &code, bool isAnswered);
    void notePlanChanged(); //!< the next check is not just the effect of a tick
    void forgetMessages(); //!< the next check is of other messages

    //! Takes the result of a finished check of overrides() and answers(). False: an override was withdrawn, and the
    //! plan must be checked again.
    [[nodiscard]] bool take(const PlanCheck &check);

    [[nodiscard]] const std::vector<Harm> &harms() const { return m_harms; }
    // To check with:
    [[nodiscard]] Overrides overrides() const;
    [[nodiscard]] const QueueAnswers &answers() const { return m_answers; }
    // To run and save, without what is not among harms():
    [[nodiscard]] Overrides shownOverrides() const;
    [[nodiscard]] QueueAnswers shownAnswers() const;

private:
    struct Permit
    {
        std::vector<Finding> seen = {};
        bool isNew = true; //!< the next check still shows what it covers
    };

    [[nodiscard]] std::vector<Finding> findingsOf(const PlanCheck &check) const;
    [[nodiscard]] bool isAnsweredHere(const Finding &finding) const;

    Overrides m_skipped;
    //! By code. One outlives its harm, which another harm can hide by leaving out the same messages.
    std::map<QString, Permit> m_permits;
    QueueAnswers m_answers;
    std::vector<Harm> m_harms;
};

} // namespace dlo
