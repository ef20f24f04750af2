// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/capabilities.h"
#include "brokers/moves.h"
#include "base/core/error.h"
#include "brokers/capabilities.h"
#include "journal/verdictcode.h"

#include <QString>
#include <QStringList>

#include <cstdint>
#include <optional>

namespace dlo {

enum class RedriveAction : std::uint8_t
{
    Replay, //!< the broker's own move
    Republish, //!< a push, after which the dead letter may be removed
    Remove,
    Push, //!< of a letter that is not among the broker's dead letters: out of the trash, or a file
    //! All dead letters of a queue, or of one group of it, in one call: what they were the broker alone knew. No part
    //! of a plan. Its LetterKey names the queue and the group (empty: all groups) and nothing else, see isPurge().
    Purge,
    //! The broker's own move of all dead letters of a queue (moves.h): begun, not ended. No part of a plan. Its
    //! LetterKey names the queue and nothing else.
    MoveAll,
};

//! For all dead letters of a queue or group, whose keys are not known.
[[nodiscard]] constexpr bool isOfAll(RedriveAction action)
{
    return action == RedriveAction::Purge || action == RedriveAction::MoveAll;
}

//! The action ends with the dead letter out of its list. \a removeOriginal: for Republish.
[[nodiscard]] constexpr bool removesLetter(RedriveAction action, bool removeOriginal)
{
    return action == RedriveAction::Replay || action == RedriveAction::Remove
        || (action == RedriveAction::Republish && removeOriginal);
}

//! How one action on one letter ended.
enum class Outcome : std::uint8_t
{
    Done, //!< all of it happened, and the broker said so
    Refused, //!< nothing happened: not allowed, not possible, or the person's payload is not acceptable
    Failed, //!< nothing happened: safe to try again
    Gone, //!< it was replayed or removed before, by somebody or by us (Verdict::earlier); nothing was done now
    Duplicate, //!< what we would send is there already; the dead letter was left alone
    SentNotRemoved, //!< the new message is accepted, the dead letter is still there: finish the removal only
    Unknown, //!< may have happened: find out before anything else is sent
};

//! An action of ours by which a dead letter was taken out of the list before.
struct PriorRemoval
{
    qint64 entry = 0; //!< of the journal
    RedriveAction action = RedriveAction::Replay; //!< Purge: with all of its queue or group
    EpochMs at = 0; //!< ended
    qint64 run = 0; //!< RunRecord::id; 0: it was of none
    bool alongWithAnother = false; //!< the action was on another letter of the same message
};

//! The answer to "what happened to this letter?". Models give codes and the server's words, a view makes the sentence.
struct Verdict
{
    RedriveAction action = RedriveAction::Replay;
    Outcome outcome = Outcome::Failed;
    LetterKey letter = {};
    Destination to = {};
    QString newTransactionId = {};
    QString newMessageId = {};
    bool letterGone = false; //!< the dead letter is not there any more, by us or by someone else
    //! This action removed the dead letter, and the broker said so.
    bool removed = false;
    bool takesOthers = false; //!< such a removal takes other groups' dead letters of the same message along
    QStringList otherGroups = {}; //!< whose dead letters those are, one entry for each
    QStringList alsoRemoved = {}; //!< the same of those that were not selected: the side effects
    bool otherGroupsMayBeMore = false; //!< the queue has unreadable rows
    std::optional<qint64> rowsRemoved = std::nullopt; //!< in all, where the broker counts them
    std::optional<PriorRemoval> earlier = std::nullopt; //!< of one that is Gone "gone-by-us"
    std::optional<MoveTask> move = std::nullopt; //!< of a MoveAll that is Done
    std::optional<Error> error = std::nullopt; //!< why, when there is a why
    VerdictCode code = VerdictCode::None;
    QString detail = {}; //!< LetterRefusal::detail
    qsizetype offset = -1; //!< Broker::Refusal::offset, for VerdictCode::BrokerRule
    Settlement settlement = Settlement::Delete; //!< what "removed" means for this letter
    QString name = {}; //!< DeadLetter::name(); empty after a recovery
};

//! As the journal and the commands have it.
[[nodiscard]] inline QString codeName(const Verdict &verdict)
{
    return codeName(LetterRefusal{verdict.code, verdict.detail});
}

//! Does this stand for all dead letters of a queue or group (isOfAll())?
[[nodiscard]] inline bool isPurge(const LetterKey &key)
{
    return key.rowId.isEmpty() && key.transactionId.isEmpty() && key.partitionId.isEmpty() && key.failedAt == 0;
}

} // namespace dlo
