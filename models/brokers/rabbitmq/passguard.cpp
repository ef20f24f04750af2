// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/passguard.h"

#include "brokers/rabbitmq/passerrors.h"

namespace dlo::rabbitmq {

PassGuard::PassGuard(std::shared_ptr<PassContext> context, const QString &queue)
    : m_context(std::move(context))
    , m_queue(queue)
    , m_budget(std::make_shared<DeliveryBudget>(queue))
{ }

QCoro::Task<Result<Renewal>> PassGuard::checkRenewal(QueueFacts facts, Purpose purpose)
{
    PassServices &services = m_context->services();
    if (services.amqpError())
        co_return Renewal::HttpOnly;
    if (const auto log = services.rescues(); purpose != Purpose::Preview && (!log || !log->mayRenew()))
        co_return log ? Renewal::ReadOnly : Renewal::NoJournal;
    if (!assumedLimit(facts))
        co_return Renewal::Possible;

    const bool isQuorum = facts.type == QueueType::Quorum; // otherwise unknown, without the management API
    if (isQuorum) {
        if (const auto alarm = co_await services.alarm(); !alarm || *alarm)
            co_return Renewal::Alarm;
    }
    auto checking = services.mayPublishCopy(m_queue);
    Result<bool> isLossy = false;
    if (isQuorum && !m_acceptsRisks)
        isLossy = co_await services.hasAmqp10Clients();
    const bool isDenied = co_await checking == false;
    if (!isLossy)
        co_return fail(isLossy.error());
    if (*isLossy)
        co_return Renewal::Lossy;
    co_return isDenied ? Renewal::Failed : Renewal::Possible;
}

QCoro::Task<std::optional<Error>> PassGuard::checkBudget(PassTerms terms, Renewal renewal, Purpose purpose)
{
    PassServices &services = m_context->services();
    DeliveryBudget::Evidence evidence{.state = deliveredMessages(terms.facts, services.version()),
                                      .lag = services.limits().statisticsLag};
    if (terms.counts && terms.counts->ready == 0 && terms.counts->consumers == 0)
        evidence = {.state = DeliveryBudget::Evidence::State::Gone};
    if (const auto loaded = co_await m_budget->load(services.deliveryStore(), evidence); !loaded)
        co_return loaded.error();
    if (terms.mayRenew && !m_budget->record().hasRenewalFailed)
        co_return std::nullopt;

    // A renewal that has failed may be tried again for as long as another failure drops nothing.
    const auto use = purpose == Purpose::Read && !terms.mayRenew ? ReceivePurpose::Read : ReceivePurpose::Action;
    if (const int limit = assumedLimit(terms.facts).value_or(0); !m_budget->allows(use, limit)) {
        Error refusal = budgetRefusal(terms.facts, renewal, m_budget->left(limit));
        if (renewal == Renewal::Lossy) // a confirmation makes the renewal possible
            refusal.deliveriesLeft.reset();
        co_return refusal;
    }
    if (purpose != Purpose::Preview && m_acceptsRisks && lossRisk(terms.facts, services.version(), renewal)) {
        if (const auto saved = co_await m_budget->save(); !saved)
            co_return saved.error();
    }
    co_return std::nullopt;
}

QCoro::Task<Result<PassTerms>> PassGuard::examine(QueueFacts facts, Purpose purpose)
{
    PassServices &services = m_context->services();
    m_acceptsRisks = m_acceptsRisks || services.acceptsRisks();
    const auto renewal = co_await checkRenewal(facts, purpose);
    if (!renewal)
        co_return fail(renewal.error());
    PassTerms terms{.facts = std::move(facts), .mayRenew = *renewal == Renewal::Possible, .mayRewrite = m_acceptsRisks};
    if (!services.amqpError()) {
        const auto counts = co_await services.counts(m_queue);
        if (counts)
            terms.counts = *counts;
        else if (counts.error().kind != ErrorKind::Forbidden)
            co_return fail(counts.error());
    }
    if (assumedLimit(terms.facts)) {
        terms.budget = m_budget;
        terms.refusal = co_await checkBudget(terms, *renewal, purpose);
    }
    if (terms.refusal || m_acceptsRisks)
        co_return terms;

    const bool hasFailed = terms.mayRenew && m_budget->record().hasRenewalFailed;
    terms.refusal = lossRisk(terms.facts, services.version(), hasFailed ? Renewal::Failed : *renewal);
    if (!terms.refusal && (terms.counts ? terms.counts->consumers : terms.facts.consumers.value_or(0)) > 0) {
        const QStringList readers = co_await services.readers(m_queue);
        terms.refusal = Error{.kind = ErrorKind::Rejected,
                              .code = passerror::hasConsumers,
                              .serverText = readers.join(u", ").left(Error::maxServerText)};
    }
    co_return terms;
}

} // namespace dlo::rabbitmq
