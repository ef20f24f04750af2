// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/queuepass.h"

#include "brokers/lease.h"
#include "brokers/rabbitmq/amqperrors.h"
#include "brokers/rabbitmq/passerrors.h"
#include "brokers/rabbitmq/rabbitcopy.h"

#include <algorithm>
#include <ranges>

namespace dlo::rabbitmq {

QueuePass::QueuePass(std::shared_ptr<PassContext> context, PassTerms terms)
    : m_context(std::move(context))
    , m_terms(std::move(terms))
    , m_limit(assumedLimit(m_terms.facts))
    , m_rescuer(m_context,
                {.queue = m_terms.facts.name, .deliveryLimit = m_limit, .rules = m_context->services().failureRules()})
{
    const auto timeout = m_terms.facts.consumerTimeout.value_or(std::chrono::minutes(30));
    m_due.setRemainingTime(timeout / 2);
    m_lastMoment.setRemainingTime(timeout - timeout / 10);
    m_stepSize = firstStepSize(m_terms.facts);
    setCount(m_terms.counts);
}

void QueuePass::setCount(std::optional<QueueCounts> counts)
{
    // The statistics lag, so with nothing better the pass goes on until the queue is silent.
    m_untaken = counts ? std::max<qint64>(0, counts->ready - m_copyCount)
                       : m_terms.facts.messages().value_or(0) + maxTakeCount;
    m_silent = false;
}

QCoro::Task<Result<void>> QueuePass::recount()
{
    if (!m_terms.counts) {
        setCount(std::nullopt);
        co_return {};
    }
    const auto counts = co_await m_context->services().counts(m_terms.facts.name);
    if (!counts)
        co_return fail(counts.error());
    // A quorum queue counts our own cancelled consumers for as long as they hold messages.
    if (!m_holder || m_terms.facts.type == QueueType::Classic)
        m_terms.counts = *counts;
    setCount(*counts);
    co_return {};
}

bool QueuePass::hasMore(const QByteArray &wanted) const
{
    return !m_silent && !m_stoppedAtLimit && (m_untaken > 0 || awaitsCopyOf(wanted));
}

bool QueuePass::wouldReorder() const
{
    return m_terms.facts.type == QueueType::Quorum && m_amongReturned && hasMore();
}

std::optional<qsizetype> QueuePass::takeFirst(Index &index, const QByteArray &fingerprint)
{
    const auto found = index.find(fingerprint);
    if (found == index.end())
        return std::nullopt;
    const qsizetype first = found->takeFirst();
    if (found->isEmpty())
        index.erase(found);
    return first;
}

/*! A first delivery that equals a renewed message takes that one's place. If it is really an identical original, the
    copy is counted in its stead later. */
qsizetype QueuePass::admit(const std::shared_ptr<const Delivery> &delivery, bool keep)
{
    if (const auto renewed = delivery->redelivered ? std::nullopt : takeFirst(m_copies, delivery->fingerprint)) {
        --m_copyCount;
        m_entries[size_t(*renewed)].tag = delivery->tag;
        return *renewed;
    }
    m_untaken = std::max<qint64>(0, m_untaken - 1);
    ++m_admitted;
    m_keptBytes += keep ? memoryOf(*delivery) : 0;
    m_entries.push_back({.message = {delivery->fingerprint, keep ? delivery : nullptr}, .tag = delivery->tag});
    return std::ssize(m_entries) - 1;
}

QCoro::Task<Result<void>> QueuePass::step(qint64 keepBytes)
{
    if (m_terms.refusal)
        co_return fail(*m_terms.refusal);
    if (!m_holder)
        m_holder = m_context->services().newHolder(m_terms.facts.name);
    if (m_terms.facts.type == QueueType::Classic)
        m_holder->setKeepsPlaces();
    const int wanted = int(std::min<qint64>(m_stepSize, m_untaken > 0 ? m_untaken : m_copyCount));
    auto taken = co_await m_holder->take(wanted, std::nullopt);
    if (!taken)
        co_return fail(taken.error());

    int mostDeliveries = 0;
    qint64 position = m_admitted;
    const QVersionNumber version = m_context->services().version();
    for (Delivery &each : *taken) {
        if (!m_terms.mayRenew && showsSourceCount(each, position++, m_terms.facts, version))
            each.deliveryCount = 0;
        mostDeliveries = std::max(mostDeliveries, deliveriesOf(each));
    }
    const auto deliveries = std::make_shared<const std::vector<Delivery>>(*std::move(taken));
    const bool keep = m_keptBytes < keepBytes;
    std::vector<qsizetype> endangered;
    for (const Delivery &each : *deliveries) {
        const std::shared_ptr<const Delivery> delivery(deliveries, &each);
        const qsizetype index = admit(delivery, keep);
        if (dangerOf(each, m_limit) == Danger::None) {
            m_free[each.fingerprint].append(index);
            m_entries[size_t(index)].deliveries = deliveriesOf(each);
            ++m_heldByDeliveries[deliveriesOf(each)];
        } else {
            m_entries[size_t(index)].rescue = std::make_shared<Rescue>(delivery);
            endangered.push_back(index);
        }
    }
    m_amongReturned = !deliveries->empty() && deliveries->back().redelivered;
    m_silent = std::ssize(*deliveries) < wanted;
    if (m_silent && !m_terms.counts)
        m_untaken = 0;
    m_stepSize = nextStepSize(m_stepSize, *deliveries, m_limit, m_admitted);
    if (!endangered.empty())
        co_await rescue(std::move(endangered));
    if (m_terms.budget) // not only at the end, which a killed process never reaches
        co_await m_terms.budget->observe(mostDeliveries);
    if (const auto lost = m_holder->isLost())
        co_return fail(*lost);
    co_return {};
}

QCoro::Task<> QueuePass::rescue(std::vector<qsizetype> endangered)
{
    Rescues rescues;
    for (const qsizetype index : endangered) {
        const auto &each = m_entries[size_t(index)].rescue;
        const bool isLossy = !m_terms.mayRewrite && isFromAmqp10(each->delivery->message.headers);
        if ((m_terms.mayRenew && !isLossy) || dangerOf(*each->delivery, m_limit) == Danger::Last)
            rescues.push_back(each);
        else if (isLossy)
            m_rescuer.noteError({.kind = ErrorKind::Rejected,
                                 .code = passerror::amqp10,
                                 .serverText = raiseLimitCommand(m_terms.facts)});
    }
    co_await m_rescuer.save(rescues);
    // With a limit of 0 the copy's first delivery is its last too, so the original is held until the end.
    const bool waits = m_terms.mayRenew && m_limit == 0;
    if (m_terms.mayRenew && !waits)
        co_await m_rescuer.renew(rescues, m_holder);

    for (const qsizetype index : endangered) {
        Entry &entry = m_entries[size_t(index)];
        if (entry.rescue->removed) {
            entry.rescue.reset();
            entry.message.renewed = true;
            m_copies[entry.message.fingerprint].append(index);
            ++m_copyCount;
            continue;
        }
        m_open.push_back(entry.rescue);
        m_free[entry.message.fingerprint].append(index);
        m_stoppedAtLimit = m_stoppedAtLimit || !waits || !entry.rescue->savedAs;
    }
}

std::optional<qsizetype> QueuePass::reserve(const QByteArray &fingerprint, qsizetype ahead)
{
    const qsizetype held = m_free.value(fingerprint).size();
    if (held <= ahead && hasMore(fingerprint))
        return std::nullopt;
    return held > 1 ? m_free[fingerprint].takeAt(std::min(ahead, held - 1)) : takeFirst(m_free, fingerprint);
}

void QueuePass::release(qsizetype index)
{
    if (!m_holder)
        return;
    QList<qsizetype> &held = m_free[m_entries[size_t(index)].message.fingerprint];
    held.insert(std::ranges::find_if(held, [index](qsizetype other) { return other > index; }), index);
}

QCoro::Task<Result<void>> QueuePass::acknowledge(qsizetype index)
{
    const auto holder = m_holder;
    if (!holder)
        co_return fail(leaseLostError());
    const auto acknowledged = co_await holder->acknowledge(m_entries[size_t(index)].tag);
    if (!acknowledged) {
        m_lost = true;
        co_return fail(withCause(acknowledged.error()));
    }
    noteAcknowledged(index);
    co_return {};
}

QCoro::Task<Result<RefusedCopies>> QueuePass::transact(std::vector<Publication> copies, std::vector<qsizetype> indexes)
{
    const auto holder = m_holder;
    std::vector<DeliveryTag> tags;
    tags.reserve(indexes.size());
    for (const qsizetype index : indexes)
        tags.push_back(m_entries[size_t(index)].tag);
    auto committed = co_await holder->amqp()->transact(std::move(copies), std::move(tags));
    if (!committed) {
        m_lost = m_lost || committed.error().mayHaveHappened;
        co_return fail(withCause(committed.error()));
    }
    for (const qsizetype index : indexes)
        noteAcknowledged(index);
    co_return committed;
}

void QueuePass::noteAcknowledged(qsizetype index)
{
    if (!m_holder)
        return;
    Entry &entry = m_entries[size_t(index)];
    if (entry.rescue)
        entry.rescue->removed = true;
    else if (--m_heldByDeliveries[entry.deliveries] <= 0)
        m_heldByDeliveries.erase(entry.deliveries);
    entry = {.removed = true};
    ++m_removed;
}

TransactionalSender::Place QueuePass::placeOf(qsizetype index) const
{
    const Entry &entry = m_entries[size_t(index)];
    return {.group = entry.tag.channel,
            .position = entry.tag.number,
            .isWitness = !entry.rescue && !m_free.contains(entry.message.fingerprint)};
}

std::optional<Error> QueuePass::linkError() const
{
    const auto cause = m_holder ? m_holder->isLost() : m_linkError;
    return cause && isLinkError(*cause) ? cause : std::nullopt;
}

Error QueuePass::withCause(const Error &error) const
{
    return error.code == ErrorCode::LeaseLost ? linkError().value_or(error) : error;
}

std::vector<SeenMessage> QueuePass::seen() const
{
    std::vector<SeenMessage> messages;
    messages.reserve(m_entries.size() - m_drained);
    for (const Entry &entry : m_entries | std::views::drop(m_drained)) {
        if (!entry.removed)
            messages.push_back(entry.message);
    }
    return messages;
}

std::vector<SeenMessage> QueuePass::drain()
{
    auto messages = seen();
    while (m_entries.size() > m_drained && !m_entries.back().message.renewed)
        m_entries.pop_back();
    for (; m_drained < m_entries.size(); ++m_drained)
        m_entries[m_drained].message.delivery.reset();
    m_free.clear();
    m_keptBytes = 0;
    return messages;
}

QCoro::Task<> QueuePass::end()
{
    m_lost = isLost();
    m_linkError = linkError();
    const auto holder = std::exchange(m_holder, nullptr);
    if (!holder)
        co_return;
    m_free.clear();
    m_entries = {};
    m_drained = 0;
    m_admitted = 0;

    if (m_terms.mayRenew && m_limit == 0) {
        constexpr size_t batchSize = 100;
        for (size_t next = 0; next < m_open.size();) {
            Rescues batch;
            for (; next < m_open.size() && batch.size() < batchSize; ++next) {
                if (!m_open[next]->removed)
                    batch.push_back(m_open[next]);
            }
            co_await m_rescuer.renew(std::move(batch), holder);
        }
    }
    // If this fails, the connection is gone, and the broker takes everything back by itself.
    std::ignore = co_await holder->giveBack();
    const Rescues returned = std::exchange(m_open, {});
    co_await m_rescuer.conclude(returned);
    if (m_terms.budget)
        co_await updateBudget(returned);
}

QCoro::Task<> QueuePass::updateBudget(Rescues returned)
{
    const qint64 consumers = m_terms.counts ? m_terms.counts->consumers : m_terms.facts.consumers.value_or(0);
    const bool hasSeenAll = m_untaken == 0 && consumers == 0 && !m_lost;
    if (hasSeenAll) {
        int highest = m_heldByDeliveries.empty() ? 0 : m_heldByDeliveries.rbegin()->first;
        for (const auto &each : returned)
            highest = std::max(highest, each->removed ? 0 : deliveriesOf(*each->delivery));
        m_terms.budget->setDeliveries(highest);
    }
    if (m_terms.mayRenew && (hasSeenAll || renewals().renewed > 0 || renewals().error))
        m_terms.budget->setRenewalFailed(renewals().error && !m_lost);
    std::ignore = co_await m_terms.budget->save();
}

} // namespace dlo::rabbitmq
