// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/change.h"
#include "messages/exchange/lettersfile.h"
#include "redrive/redriveplan.h"
#include "redrive/changerefusal.h"

#include <QByteArrayView>
#include <QString>

#include <optional>

namespace dlo {

/*! Limits and names of plan files; FORMAT.md beside this file describes them. The letters' limits are those of letters
   files (lettersfile::longestLine). */
namespace planfile {

inline constexpr QByteArrayView format("dead-letter-office/plan");
inline constexpr int newestVersion = 9; //!< every plan is written in it
//! Bytes: a change may hold an edited payload (Change::maxEditedPayload).
inline constexpr qsizetype longestHead = qsizetype(64) * 1024 * 1024;
inline constexpr qint64 mostLetters = 1'000'000;
//! Bytes that the letters of a plan may take in memory without their payloads, see heldBytes().
inline constexpr qint64 mostHeld = qint64(1024) * 1024 * 1024;
//! Bytes of payloads that are kept in memory; what is more is read again from the file when its turn comes.
inline constexpr qint64 payloadsHeld = qint64(64) * 1024 * 1024;

} // namespace planfile

//! What is done to some of a plan's messages. The members are those of PlanHead.
struct PlanPart
{
    QString name = {};
    std::optional<Destination> to = std::nullopt; //!< nothing: as the head says
    Change change = {};
    QString reason = {};
    CopyOptions copy = {};
    //! The run has RunOptions::retryFor only for other parts, so the checks do not expect earlier failed copies here.
    bool ignoresRetryFor = false;
};

//! Of a plan whose messages share the action and the order, but not the rest.
struct PlanParts
{
    std::vector<PlanPart> all = {}; //!< none: the head holds for every message
    QHash<LetterKey, quint32> ofMessage = {}; //!< an index into \c all, for each message
    QList<quint32> ofRow = {}; //!< the same in plan order, only while a file is read or written

    [[nodiscard]] bool isEmpty() const { return all.empty(); }
};

//! What is to be done, without the letters. A value; no secrets.
struct PlanHead
{
    QString name = {}; //!< the person's name of the plan; may be empty
    QString program = {}; //!< version of the program that wrote it
    EpochMs madeAt = 0;
    QString who = {}; //!< user of the operating system; empty: writePlan() fills it in
    //! JournalEntry::broker: for which broker it was made. Another connection to the same broker has the same.
    QString broker = {};
    QString account = {}; //!< BrokerInfo::account; it is refused at any other. Empty: not bound
    LettersSource source = {}; //!< the same in words for the person
    RedriveAction action = RedriveAction::Replay;
    std::optional<Destination> to = std::nullopt; //!< as RedrivePlan::to
    bool removeOriginal = true;
    Change change = {}; //!< of what is pushed
    QString reason = {};
    Overrides overrides = {};
    IdScheme ids = IdScheme::Shared;
    RunOptions pace = {};
    bool payloadsAtBroker = false; //!< as in RedrivePlan; writePlan() then leaves the plain payloads out
    CopyOptions copy = {};
    std::optional<EpochMs> startsAt = std::nullopt; //!< only in the working copy of a scheduled run
    bool statesPace = false; //!< it was read from a plan file
    bool followsDecisions = false; //!< as in RedrivePlan
    PlanParts parts = {};

    [[nodiscard]] PlanHead ofPart(const PlanPart &part) const; //!< without parts
    [[nodiscard]] bool hasDecryptedValues() const; //!< in any of its changes
};

/*! A plan as a file holds it: what is to be done, to which letters. Letters may be without their payloads; then \c
   whole reads them again from the file. */
struct SavedPlan
{
    PlanHead head = {};
    PlannedLetters letters = {};
    RedrivePlan::LetterFor whole = {}; //!< empty: all letters are here as they are in the file
    QString file = {}; //!< from which \c whole reads; empty: no file is needed
    qint64 payloadBytes = 0; //!< of all letters, here or in the file
    qint64 leftOut = 0; //!< letters whose decrypted payload was not written into the file
    QSet<QString> unverifiable = {}; //!< as in RedrivePlan; not in the file, since each start checks again
    QSet<LetterKey> failedCopies = {}; //!< as in RedrivePlan; not in the file
    qsizetype skipped = 0; //!< selected messages that its review has left out; not in the file
    bool outlastsUnlock = false; //!< the user lets its run send after the connection locks again; not in the file

    //! To be carried out.
    [[nodiscard]] RedrivePlan redrivePlan() const;
    //! A plan for each part that has messages, or this one if it has no parts. Goes through all messages.
    [[nodiscard]] std::vector<SavedPlan> split() const;
};

//! What a change makes of a letter's payload, for RedrivePlan::payload; empty for no change. Refusals: those of
//! RedrivePlan::ownPayload(), and DoesNotApply.
[[nodiscard]] RedrivePlan::PayloadFor payloadByChange(const Change &change);

//! Bytes that \a letter takes in memory, its payload among them, if it shared nothing with others.
[[nodiscard]] qint64 heldBytes(const DeadLetter &letter);

} // namespace dlo
