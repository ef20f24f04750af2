// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/passcontext.h"
#include "brokers/rabbitmq/passrules.h"

namespace dlo::rabbitmq {

//! What was found out about a queue before a pass.
struct PassTerms
{
    QueueFacts facts = {};
    std::optional<QueueCounts> counts = std::nullopt; //!< empty: the user may not declare the queue
    bool mayRenew = false;
    bool mayRewrite = false; //!< the user accepts that a renewal loses the fields of AMQP 1.0
    std::optional<Error> refusal = std::nullopt; //!< of the first step, so that an empty queue is never refused
    std::shared_ptr<DeliveryBudget> budget = {}; //!< null without a delivery limit
};

//! Decides whether the messages of one queue may be received. GUI thread. The caller keeps it alive during a call.
class PassGuard
{
public:
    enum class Purpose : std::uint8_t
    {
        Read,
        Action,
        Preview, //!< of an action, as if the connection were unlocked; nothing is received
    };

    PassGuard(std::shared_ptr<PassContext> context, const QString &queue);

    //! Lasts for the connection, because the actions on what was read need passes too. It never overrides the budget.
    void acceptRisks() { m_acceptsRisks = true; }
    QCoro::Task<Result<PassTerms>> examine(QueueFacts facts, Purpose purpose);

private:
    QCoro::Task<Result<Renewal>> checkRenewal(QueueFacts facts, Purpose purpose);
    QCoro::Task<std::optional<Error>> checkBudget(PassTerms terms, Renewal renewal, Purpose purpose);

    std::shared_ptr<PassContext> m_context;
    QString m_queue;
    std::shared_ptr<DeliveryBudget> m_budget;
    bool m_acceptsRisks = false;
};

} // namespace dlo::rabbitmq
