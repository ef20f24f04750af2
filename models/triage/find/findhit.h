// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/find/findquery.h"
#include "journal/entries/fate.h"
#include "messages/names/messagenamer.h"
#include "redrive/verification/verification.h"

namespace dlo {

enum class FindState : std::uint8_t
{
    Open,
    Redriven,
    Deleted,
    NotFound,
};

//! The action that the journal or a handled mark records for a message.
struct FindAction
{
    qint64 entry = 0; //!< JournalEntry::id; 0 if only a handled mark records the action
    qint64 run = 0;
    EpochMs at = 0;
    QString who = {};
    QString computer = {}; //!< JournalEntry::computer
    QString reason = {}; //!< as the user gave it
    QString fix = {}; //!< the run's change in words, if any
    QString destination = {};
    bool isOutcomeUnknown = false;
    bool isInProgress = false; //!< the outcome is unknown only because a running program awaits the response
    bool isInTrash = false;
    bool isUndone = false; //!< it took the message out of the DLQ, which has it again
    std::optional<Verification::State> verification = std::nullopt; //!< of this message's redrive
    std::optional<LetterKey> failedAgainAs = std::nullopt;
    std::optional<LetterFate> fate = std::nullopt; //!< nothing if only a handled mark records the action
};

//! One message that matches a search, and what became of it.
struct FindHit
{
    QString connection = {}; //!< profile ID; the connection may have been removed
    QString connectionName = {};
    QString broker = {}; //!< the journal's key
    LetterKey key = {};
    //! Set for a message that the broker lists, with its list position. Its block holds only matches.
    LetterEntry letter = {};
    std::vector<FieldMatch> matches = {};
    FindState state = FindState::Open;
    std::optional<EpochMs> failedAt = std::nullopt;
    QString cause = {}; //!< masked by DisplayMask::active()
    QString causeKey = {}; //!< of \c letter, for finding its note; not masked
    std::optional<FindAction> action = std::nullopt;
    MessageName name = {};
    EpochMs readAt = 0; //!< when the read that has listed \c letter began
    bool isInFile = false; //!< \c letter is from an incident file or an export
    bool isRepeatFailure = false; //!< it is the copy from an earlier redrive
};

} // namespace dlo
