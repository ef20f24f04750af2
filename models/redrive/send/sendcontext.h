// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/redriver.h"
#include "redrive/removalguard.h"
#include "redrive/send/action.h"

namespace dlo {

/*! What the actions of a batch share. It outlives the Redriver, so that a late response is still journalled. Callers of
 * its coroutines keep it and the action alive. GUI thread. */
struct SendContext
{
    QPointer<Redriver> redriver = nullptr;
    QPointer<Journal> journal = nullptr;
    QPointer<Broker> connection = nullptr; //!< see broker()
    Capabilities can = {}; //!< when the batch began
    SendOptions options = {};
    std::shared_ptr<Lease> lease = nullptr;
    std::shared_ptr<PresenceCheck> presence = nullptr;
    std::shared_ptr<UnwrittenMessages> unwritten = nullptr;
    std::chrono::milliseconds listTimeout{0};

    //! Null once the connection is closed.
    [[nodiscard]] Broker *broker() const { return redriver ? connection.data() : nullptr; }
    //! Why nothing may be sent now, or None.
    [[nodiscard]] VerdictCode stopReason() const;

    // These three find out whether the action's dead letter is still there.
    QCoro::Task<Result<bool>> isListed(const Action *action) const;
    //! Holds it until the action is finished. A lost lease is leaseLostError().
    QCoro::Task<Result<bool>> reserve(Action *action) const;
    //! Reads its queue and asks guardRemoval(). Empty: it is gone.
    QCoro::Task<Result<std::optional<RemovalDecision>>> decideRemoval(const Action *action) const;

    //! Journals the other dead letters that the removal will delete.
    QCoro::Task<Result<void>> prepareRemoval(const Action *action, RemovalDecision decision) const;
    //! Also looks up whether an earlier action of ours removed it.
    QCoro::Task<> concludeGone(Action *action) const;
};

//! For a write after the journal was destroyed.
[[nodiscard]] Error noJournalError();

} // namespace dlo
