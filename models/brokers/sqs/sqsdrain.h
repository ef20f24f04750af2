// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sqs/sqshold.h"

#include <functional>

namespace dlo::sqs {

/*! Receives a queue's messages into its SqsHold, with more concurrent requests the longer messages keep coming.

    SQS's counts lag and a poll can be falsely empty, so neither alone ends a drain: it ends after a round of empty long
   polls and a new count. Make it after SqsHold::begin() and run it in the hold's turn. GUI thread. */
class SqsDrain
{
public:
    explicit SqsDrain(std::shared_ptr<SqsHold> hold);

    //! Why nothing more can be received.
    struct End
    {
        QueueFacts facts = {}; //!< read after the last receive
        qint64 missed = 0; //!< about how many messages are in the queue and not held
        UnseenReason reason = UnseenReason::Hidden; //!< if any were missed
        bool isBehindGroups = false; //!< no other client holds any of them
        bool countIsStale = false; //!< it is lower than the number of messages held, so it rules nothing out
    };
    /*! Receives until \a enough returns true (the result is then empty, and run() may be called again) or the queue has
       no more. \a enough is called first and after each receive that brings messages. No request outlives the call. */
    [[nodiscard]] QCoro::Task<Result<std::optional<End>>> run(std::function<bool()> enough);

private:
    struct Round;
    [[nodiscard]] QCoro::Task<> receiveRound(std::shared_ptr<Round> round, int requests, std::chrono::seconds wait);
    QCoro::Task<> receiveOnce(std::shared_ptr<Round> round, std::chrono::seconds wait);
    [[nodiscard]] QCoro::Task<Result<std::optional<End>>> stop(UnseenReason reason);
    [[nodiscard]] End assess(const QueueFacts &now) const;
    [[nodiscard]] int concurrency() const;
    [[nodiscard]] std::chrono::seconds usualWait() const;
    [[nodiscard]] std::optional<UnseenReason> obstacle() const;

    std::shared_ptr<SqsHold> m_hold;
    qint64 m_expected; //!< size of the hold once it has all that was counted as visible at the start
    qint64 m_outstanding; //!< of those, how many have not come yet; deletes make the hold smaller meanwhile
    int m_streak = 0; //!< grows with each receive that brings messages, and is halved by an empty one
    int m_repeats = 0; //!< consecutive receives that brought only messages that had come before
    bool m_overLimit = false;
};

} // namespace dlo::sqs
