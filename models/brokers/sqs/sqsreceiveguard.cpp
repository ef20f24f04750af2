// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqsreceiveguard.h"

#include "base/core/errorcode.h"

#include <algorithm>
#include <tuple>

namespace dlo::sqs {

namespace {

std::unexpected<Error> tooFewReceives(int left)
{
    return fail(
        {.kind = ErrorKind::Rejected, .code = ErrorCode::ReadingMovesLetters, .deliveriesLeft = std::max(0, left)});
}

} // namespace

SqsReceiveGuard::SqsReceiveGuard(std::shared_ptr<SqsCatalogue> catalogue, const QString &queue,
                                 std::shared_ptr<DeliveryStore> store)
    : m_catalogue(std::move(catalogue))
    , m_store(std::move(store))
    , m_budget(queue)
{ }

//! A dead letter keeps the receive count of its source queue (brokers-http.md section 2.3).
QCoro::Task<Result<int>> SqsReceiveGuard::countOnArrival(QString queue)
{
    const QStringList names{std::move(queue)};
    const auto found = co_await m_catalogue->queuesNamed(names);
    if (!found)
        co_return fail(found.error());
    int count = 0;
    const QStringList sources = found->empty() ? QStringList() : found->front().sources;
    for (const QString &source : sources) {
        const auto facts = co_await m_catalogue->knownFacts(source);
        if (facts)
            count = std::max(count, facts->maxReceiveCount.value_or(0));
        else if (facts.error().kind != ErrorKind::NotFound)
            co_return fail(facts.error());
    }
    co_return count;
}

QCoro::Task<Result<void>> SqsReceiveGuard::begin(QueueFacts facts, ReceivePurpose purpose)
{
    using State = DeliveryBudget::Evidence::State;
    m_limit.reset();
    if (facts.deadLetterArn.isEmpty())
        co_return {};
    const int limit = m_limit.emplace(facts.maxReceiveCount.value_or(1));
    DeliveryBudget::Evidence evidence{.lag = std::chrono::minutes(1)};
    if (const auto depth = facts.lying())
        evidence.state = *depth > 0 ? State::Present : State::Gone;
    if (facts.retentionSeconds)
        evidence.retention = std::chrono::seconds(*facts.retentionSeconds);
    if (const auto loaded = co_await m_budget.load(m_store, evidence); !loaded)
        co_return loaded;

    if (m_budget.record().deliveries > 0) {
        if (!m_budget.allows(purpose, limit))
            co_return tooFewReceives(m_budget.left(limit));
    } else if (evidence.state != State::Gone) {
        const auto count = co_await countOnArrival(facts.name);
        if (!count)
            co_return fail(count.error());
        // A first read must leave one receive, for a redrive or for a colleague's first read.
        if (limit - *count < (purpose == ReceivePurpose::Read ? 2 : 1))
            co_return tooFewReceives(limit - *count);
    }
    co_return co_await m_budget.save();
}

QCoro::Task<Result<void>> SqsReceiveGuard::noteReceived(int count, bool isRepeat)
{
    co_await m_budget.observe(count);
    co_return isRepeat ? mayRepeat() : Result<void>();
}

Result<void> SqsReceiveGuard::mayRepeat() const
{
    if (m_limit && !m_budget.allows(ReceivePurpose::Read, *m_limit))
        return tooFewReceives(m_budget.left(*m_limit));
    return {};
}

QCoro::Task<> SqsReceiveGuard::noteComplete(int count)
{
    m_budget.setDeliveries(count);
    std::ignore = co_await m_budget.save();
}

QCoro::Task<> SqsReceiveGuard::noteMoved(QString queue, qint64 count)
{
    const Loss loss{.kind = Loss::Kind::Moved, .queue = std::move(queue), .count = count};
    if (m_store)
        co_await m_store->lossLog().add(loss);
}

} // namespace dlo::sqs
