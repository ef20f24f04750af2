// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "decisions/causeshare.h"
#include "masking/maskrules.h"

#include <QTimeZone>

#include <expected>

// Turns a reviewed plan into decisions that cover no more than was reviewed.
namespace dlo {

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

    [[nodiscard]] QByteArray noteKey() const;
    //! \a note with this decision, to do as \a head says, which \a run has just begun. 0: there is no run.
    [[nodiscard]] CauseNote addTo(CauseNote note, const PlanHead &head, qint64 run) const;
    //! \a note once the messages have been acted on without a new decision, which ends a wait for them.
    [[nodiscard]] CauseNote endWaitIn(CauseNote note) const;
};
//! \a note after \a run has carried out its \a decision once more, unless that has been changed or forgotten.
[[nodiscard]] CauseNote withRun(CauseNote note, const Decision &decision, qint64 perDay, qint64 run);

using ReviewedCauses = std::vector<ReviewedCause>;

//! What the plan alone shows.
[[nodiscard]] std::optional<RememberObstacle> obstacleIn(const PlanHead &head);
//! One for each queue and cause. \a decisions: the stored ones. For a worker.
[[nodiscard]] std::expected<ReviewedCauses, RememberObstacle> reviewedCauses(const ReviewedMessages &messages,
                                                                             const PlanHead &head,
                                                                             const DecisionsByQueue &decisions,
                                                                             const RepublishRules &rules);

} // namespace dlo
