// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "redrive/redriverequest.h"

#include <memory>

namespace dlo {

struct RedrivePlan;
struct SendContext;

//! One request on its way through the BatchSender, with its journal entry and its result so far.
struct Action
{
    //! What has been done. An action may skip stages, but never goes back.
    enum class Stage : std::uint8_t
    {
        Prepared,
        Claimed, //!< it has a journal entry
        Checked, //!< its dead letter is still there
        Requested, //!< sent to the broker
        Accepted, //!< the broker has stored the copy
        Settling, //!< that is on disk, so the original may go
        Concluded, //!< the verdict is final
        Finished, //!< and journalled, if there is an entry
    };

    RedriveRequest request = {};
    std::shared_ptr<const RedrivePlan> plan = nullptr; //!< of a run
    //! For the journal, in place of the request's: with a masked failure, or with the payload of storedbytes.
    std::optional<DeadLetter> kept = std::nullopt;
    PushItem message = {};
    std::optional<MoveRequest> move = std::nullopt; //!< of RedriveAction::MoveAll
    JournalEntry entry = {};
    Verdict verdict = {};
    std::shared_ptr<const SendContext> context = nullptr;

    Stage stage = Stage::Prepared;
    bool isWaiting = false; //!< for the journal or the broker
    bool isIntentJournalled = false; //!< firstStep() is on disk, or is being written
    bool isReserved = false; //!< in the context's lease
    bool isCancelled = false;
    bool lacksRequest = false; //!< its plan could not make one
    bool isRecovery = false; //!< it continues an entry that was left unfinished
    bool isRemovalDeferred = false; //!< see RemovalDecision::Kind::Defer
    bool wasOvertaken = false; //!< PushReceipt::wasOvertaken
    bool awaitsTransaction = false; //!< the TransactionChain decides how it is sent
    bool isHeldBack = false; //!< the TransactionChain decides when its original is settled
    bool hasPassedRateLimit = false;
    bool hasSeenOutage = false; //!< another action had an isOutage() error, so this one is not sent
    std::optional<Error> outage = std::nullopt; //!< a lasting one, so its original is not removed either

    EpochMs intentAt = 0; //!< when it was admitted, by SendWindow::wallClock()
    quint32 row = 0; //!< in its plan
    quint64 number = 0; //!< rises in the order of sending
    //! Shared by the actions that must arrive in order, and set when one of them may be sent again. May be null.
    std::shared_ptr<bool> isLaneInterrupted = nullptr;
    std::function<void()> onStored = {}; //!< if set, called when its first request has succeeded

    [[nodiscard]] Step firstStep() const
    {
        return request.action == RedriveAction::Remove ? Step::Removing : Step::Sending;
    }
    //! The copy has the transaction ID of its original, on a broker that addresses dead letters by it.
    [[nodiscard]] bool keepsId() const
    {
        return !verdict.letter.group.isEmpty() && !verdict.newTransactionId.isEmpty()
            && verdict.newTransactionId == verdict.letter.transactionId;
    }
    [[nodiscard]] bool isOver() const { return stage >= Stage::Concluded; }
    [[nodiscard]] bool isInterrupted() const { return hasSeenOutage || (isLaneInterrupted && *isLaneInterrupted); }
    //! Why it must not be sent now, or None.
    [[nodiscard]] VerdictCode stopReason() const;
    //! What the journal gets once it is Concluded.
    [[nodiscard]] EntryUpdate finalUpdate() const;
    [[nodiscard]] EntryUpdate acceptedUpdate(); //!< with the ID by which repeat failures are tracked from then on

    //! An earlier code or error stays unless another is given.
    void conclude(Outcome outcome, VerdictCode code = {}, const std::optional<Error> &error = std::nullopt);
    void conclude(const Error &error); //!< with the outcome that it implies
    void cancel(VerdictCode reason); //!< before its request
    //! The journal refused or failed a write. Nothing more is written.
    void abort(const Error &error);
    void interruptLane() const;
};

using Batch = std::vector<std::shared_ptr<Action>>;

//! The broker has buffered the copy, or stored it under another ID, so not finding it proves nothing.
[[nodiscard]] bool mayHaveHiddenCopy(const JournalEntry &entry);
//! Every other request would fail too: the link is lost, or leads to another broker.
[[nodiscard]] bool isOutage(const Error &error);
//! The DLQ was not read because it has a consumer. After a lost link, that is our own until the broker notices.
[[nodiscard]] bool isHeldByConsumer(const Error &error);

} // namespace dlo
