// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/send/sendcontext.h"
#include "redrive/recoverypass.h"

namespace dlo {

//! Finds out what became of an unfinished action on one letter, and concludes it or sets the stage at which the
//! BatchSender continues. See Redriver::resolve().
class Recovery
{
public:
    //! The entry of \a action has been taken over.
    Recovery(Action &action, RecoveryPass &pass)
        : m_action(action)
        , m_context(*action.context)
        , m_verdict(action.verdict)
        , m_entry(action.entry)
        , m_pass(pass)
        , m_letter(action.request.letter)
    { }

    //! RecoveryPass::count() must have read the entry's queue before resolve().
    [[nodiscard]] static bool needsCensus(const Broker &broker, const JournalEntry &entry);
    QCoro::Task<> resolve();

private:
    QCoro::Task<> resolveByContent(const Broker::Twins &twins);
    QCoro::Task<> finishTwinRemoval(const Broker::Twins &twins);
    QCoro::Task<> finishRemoval();
    void concludeAlreadyGone();
    QCoro::Task<> resolveReplay();
    QCoro::Task<> replayAgain();
    QCoro::Task<> resolvePush();
    QCoro::Task<> resolveByScan();
    QCoro::Task<> pushAgain(const PushItem &message);
    QCoro::Task<Result<bool>> isLetterThere();
    QCoro::Task<bool> isMessageThere(const QString &transactionId);
    QCoro::Task<bool> isRemembered();
    QCoro::Task<std::optional<PushItem>> pushedMessage();

    Action &m_action;
    const SendContext &m_context;
    Verdict &m_verdict;
    const JournalEntry &m_entry;
    RecoveryPass &m_pass;
    DeadLetter &m_letter; //!< as the journal kept it
};

//! By the wall clock, which does not stand still in sleep; negative when it was set back.
[[nodiscard]] std::chrono::milliseconds ageOf(const JournalEntry &entry);

} // namespace dlo
