// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/decisions/causeshare.h"
#include "payload/masking/maskrules.h"
#include "triage/notes/decisionstore.h"

#include <QTimeZone>

#include <expected>

// Turns a reviewed plan into decisions that cover no more than was reviewed.
namespace dlo {

class PlanCheck;

enum class RememberObstacle : std::uint8_t
{
    PartOfCause, //!< the decision would also cover listed messages that were not reviewed
    Unidentified, //!< see mayRememberDelete()
    IndividualValues,
    KeepsOriginals,
    TooManyCauses,
    DecryptedCause,
};

//! The messages of a review, and what they were chosen from.
struct ReviewedMessages
{
    PlannedLetters letters = {};
    std::shared_ptr<const EntryList> listed = nullptr; //!< may be null if \c letters are all that match \c filter
    QString filter = {}; //!< of the list; ignored unless all \c letters match it
    QTimeZone zone = QTimeZone::UTC;
    QString group = {}; //!< that the list is limited to
    RunOptions defaultPace = {}; //!< PlanDraft::defaultPace()
    MaskRules masks = {}; //!< the user's: what they hide is stored as hashes
    QStringList removedConditions = {}; //!< by name; each applies to the causes that have it
};

struct ReviewedCause
{
    QString queue = {};
    Decision decision = {};
    Decisions replaces = {}; //!< those that covered some of its messages
    RunOptions defaultPace = {};
    QSet<quint32> messages = {}; //!< LetterEntry::keyHash()

    //! Adds this decision, to do as \a head says, which \a run has just begun. 0: there is no run.
    void addTo(DecisionsByCause &decisions, const PlanHead &head, qint64 run) const;
    //! The messages have been acted on without a new decision, which ends a wait for them.
    void endWaitIn(DecisionsByCause &decisions) const;
};

//! \a run carries out the decisions of \a shares once more. It skips those that have been changed or forgotten.
void addRun(const std::vector<CauseShare> &shares, qint64 run, DecisionsByCause &decisions);

using ReviewedCauses = std::vector<ReviewedCause>;

//! \a causes without those whose waiting messages the finished \a check has left out, so that they go on waiting.
[[nodiscard]] ReviewedCauses withoutKeptWaits(ReviewedCauses causes, const PlanCheck &check);
//! Stores \a causes with ReviewedCause::addTo(), in one change for each queue. GUI thread.
void remember(DecisionStore &store, const DecisionScope &scope, const ReviewedCauses &causes, const PlanHead &head,
              qint64 run);

//! What the plan alone shows.
[[nodiscard]] std::optional<RememberObstacle> obstacleIn(const PlanHead &head);
//! One for each queue and cause. \a decisions: the stored ones. For a worker.
[[nodiscard]] std::expected<ReviewedCauses, RememberObstacle> reviewedCauses(const ReviewedMessages &messages,
                                                                             const PlanHead &head,
                                                                             const DecisionsByQueue &decisions,
                                                                             const RepublishRules &rules);

} // namespace dlo
