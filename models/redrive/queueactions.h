// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/actioncontext.h"

namespace dlo {

//! Purge and server-side redrive: one request for all dead letters of the queue that the verdict's key names.
class QueueActions
{
public:
    explicit QueueActions(ActionContext &action)
        : m_action(action)
        , m_verdict(action.verdict())
    { }

    // Step Sending is on disk.
    QCoro::Task<> purge();
    QCoro::Task<> move(const MoveRequest &request);

    // \a entry has been taken over. Neither action is ever repeated: it would reach what has arrived since.
    QCoro::Task<> resolvePurge(const JournalEntry &entry);
    QCoro::Task<> resolveMove(const JournalEntry &entry);

private:
    QCoro::Task<> concludeNotHappened(const JournalEntry &entry, VerdictCode code);

    ActionContext &m_action;
    Verdict &m_verdict;
};

} // namespace dlo
