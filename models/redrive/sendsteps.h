// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/actioncontext.h"

namespace dlo {

//! The requests of a replay, republish, push or removal of one letter, each journalled before it is sent.
class SendSteps
{
public:
    //! \a reason: the user's, for a broker that records it with the handled mark.
    SendSteps(ActionContext &action, const DeadLetter &letter, QString reason = {})
        : m_action(action)
        , m_verdict(action.verdict())
        , m_letter(letter)
        , m_reason(std::move(reason))
    { }

    //! From the claim to the verdict.
    QCoro::Task<> execute(JournalEntry entry, const RedriveRequest &request, const PushItem &message);
    //! Step Sending is on disk. \a repeated: an earlier push has an unknown outcome, so a duplicate is that one.
    QCoro::Task<> push(const PushItem &message, bool removeOriginal, bool repeated);
    //! The push was accepted. \a resolving: an earlier attempt may have removed the letter.
    QCoro::Task<> removeSent(bool resolving);
    //! For RedriveAction::Remove. Step Removing is on disk.
    QCoro::Task<> removeOnly();

private:
    [[nodiscard]] bool isChecked(const RedriveRequest &request, bool reachesOthers) const;
    QCoro::Task<> checkAndPerform(const RedriveRequest &request, const PushItem &message, bool reachesOthers);
    QCoro::Task<> pushReserved(const PushItem &message, bool removeOriginal);
    QCoro::Task<bool> isUnhandled();
    QCoro::Task<> concludeUnreserved(Error error);
    QCoro::Task<> resolveLostPush(const PushItem &message, bool removeOriginal, EpochMs sentAt, Error error);
    QCoro::Task<bool> wasRemovedSincePlanned();
    QCoro::Task<> perform(const RedriveRequest &request, const PushItem &message);
    QCoro::Task<> replay(const std::optional<Destination> &to);
    QCoro::Task<Result<RemoveReceipt>> settle();
    QCoro::Task<bool> wasSentBefore();
    QCoro::Task<Result<bool>> wasStoredBefore();
    QCoro::Task<> concludeGone();
    void noteResponse() const;
    void noteRemoved() const;

    ActionContext &m_action;
    Verdict &m_verdict;
    const DeadLetter &m_letter;
    QString m_reason;
};

} // namespace dlo
